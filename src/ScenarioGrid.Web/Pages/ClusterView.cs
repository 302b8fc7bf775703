using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html.Components;

namespace ScenarioGrid.Web.Pages;

/// <summary>View model of the page that shows the silos of a cluster and its running campaigns.</summary>
/// <param name="cluster">The status of the cluster.</param>
/// <param name="running">The running campaigns.</param>
/// <param name="links">Other pages for operators.</param>
public sealed class ClusterView(
    ClusterStatus cluster, IReadOnlyList<RunStatusView> running, IReadOnlyList<LinkView> links) : IPageView
{
    /// <summary>The layout settings of the page. Its script polls the server while the page is visible.</summary>
    internal static PageFrame LiveFrame { get; } =
        new("Cluster", PageUrls.Cluster, "cluster") { Scripts = ["page.js"] };

    public PageFrame Frame => LiveFrame;

    public IReadOnlyList<LinkView> Links => links;

    public IEnumerable<(string Value, string Label)> Tiles =>
    [
        ($"{cluster.Silos.Count(silo => silo.State == "working")} of {cluster.Silos.Length}", "silos working"),
        ($"{BusyWorkers.Count} of {ResponsiveSilos.Sum(silo => silo.Slots.Length)}", "workers busy"),
        (FormatRate(ResponsiveSilos.Sum(silo => silo.PathTicksPerSecond)), "path-ticks per second"),
        (FormattableString.Invariant($"{cluster.TasksReady:N0}"), "tasks ready"),
        (FormattableString.Invariant($"{cluster.TasksRunning:N0}"), "tasks running"),
    ];

    public IReadOnlyList<LostRow> Lost => field ??= [.. cluster.Lost.Select(CreateLostRow)];

    public IReadOnlyList<LostRow> Left => field ??= [.. cluster.Left.Select(CreateLostRow)];

    public IEnumerable<SiloRow> Silos => cluster.Silos.Select(CreateSiloRow);

    public IReadOnlyList<CampaignRow> Campaigns => field ??= [.. running.Select(CreateCampaignRow)];

    private IEnumerable<SiloSummary> ResponsiveSilos =>
        cluster.Silos.Where(silo => silo.State != SiloSummary.Unresponsive);

    /// <summary>The status of each busy worker, which starts with the id of its campaign.</summary>
    private List<string> BusyWorkers =>
        field ??= [.. ResponsiveSilos.SelectMany(silo => silo.Slots).Where(worker => worker != SiloSummary.Idle)];

    private static string FormatRate(double perSecond) => Figures.Format(Math.Round(perSecond), Count.Info);

    private static BadgeView CreateBadge(string state) => new(state, state switch
    {
        "working" => "pass",
        "draining" => "undecided",
        _ => "fail",
    });

    private SiloRow CreateSiloRow(SiloSummary silo) => new(silo.Silo, silo.Host, CreateBadge(silo.State), silo.Engine)
    {
        Workers = $"{silo.Slots.Count(worker => worker != SiloSummary.Idle)} of {silo.Slots.Length}",
        Throughput = FormatRate(silo.PathTicksPerSecond),
        TasksDone = FormattableString.Invariant($"{silo.Cells:N0}"),
        ReportAge = RunStatusView.FormatDuration(silo.ReportAgeMs / 1000.0),
        Uptime = RunStatusView.FormatDuration(Math.Max(0, cluster.StoreMs - silo.StartedMs) / 1000.0),
    };

    private LostRow CreateLostRow(LostSilo silo) => new(
        silo.Label is null ? silo.Silo : $"{silo.Label} ({silo.Silo})", silo.Host,
        FormattableString.Invariant($"{silo.Time.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC"),
        RunStatusView.FormatDuration(Math.Max(0, cluster.StoreMs - silo.Time.ToUnixTimeMilliseconds()) / 1000.0));

    private CampaignRow CreateCampaignRow(RunStatusView run)
    {
        var tasks = BusyWorkers.SelectMany(worker => worker.Split(SiloSummary.TaskSeparator)).ToList();
        var own = tasks.Count(task => task.Split(' ')[0] == run.Id);
        var share = own == 0 ? "none" : $"{Math.Round(100.0 * own / tasks.Count)} % ({own} of {tasks.Count})";
        return new CampaignRow(run, share);
    }

    public sealed record SiloRow(string Name, string Host, BadgeView State, string Version)
    {
        public required string Workers { get; init; }

        public required string Throughput { get; init; }

        public required string TasksDone { get; init; }

        public required string ReportAge { get; init; }

        public required string Uptime { get; init; }
    }

    public sealed record LostRow(string Name, string Host, string Time, string Age);

    public sealed record CampaignRow(RunStatusView Run, string WorkerShare);
}
