using System.CommandLine;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Search;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>The options that determine where a search runs: in this process or on a cluster.</summary>
internal sealed class SearchOptions
{
    private readonly Option<bool> _noColor = CommonOptions.NoColor();

    public Option<string?> Cluster { get; } = ClusterOption.Create(
        "Cluster that computes, or none (default: SCENARIOGRID_CLUSTER, a running local cluster, or else this "
        + "process)");

    public Option<string> Runs { get; } = CommonOptions.Runs();

    public Option<int> Workers { get; } = CommonOptions.Workers();

    public Option<int> Block { get; } = CommonOptions.Block();

    /// <summary>Adds the options to a command.</summary>
    public void AddTo(Command command) => CommonOptions.AddTo(command, Runs, Cluster, Block, Workers, _noColor);

    /// <summary>Creates the request of a search, and reports a campaign that does not suit it as a usage error.
    /// </summary>
    public static SearchRequest CreateRequest(Func<SearchRequest> create)
    {
        try
        {
            return create();
        }
        catch (FormatException e)
        {
            throw new CommandException(ExitCode.Usage, e.Message);
        }
    }

    /// <summary>Creates the workers of a search in this process. Their paths stay in the user's cache.</summary>
    public LocalSearchHost CreateHost(ParseResult parsed, Terminal terminal, CancellationToken stop)
    {
        void Show(SearchPhase phase, int done, int cells)
        {
            var label = SearchPhaseText.GetLabel(phase);
            var text = FormattableString.Invariant($"{label}: {done} of {cells} configurations");
            terminal.ShowProgress(new ProgressUpdate(ProgressPhase.Search, text, done, cells) { Step = label });
        }

        return new LocalSearchHost(parsed.GetValue(Workers), stop)
        {
            Log = new SearchLog(terminal.WriteMessage),
            Progress = Show,
            Store = UserCache.OpenSimulations().OrMemory(),
            BlockPaths = parsed.GetValue(Block),
        };
    }

    /// <summary>Submits a search, and follows it until it has ended or has become an ordinary campaign.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="link">The connection.</param>
    /// <param name="campaign">The campaign to search.</param>
    /// <param name="submission">Its submission, with the id that the user has asked for, if any.</param>
    /// <param name="terminal">Receives the progress.</param>
    /// <param name="stop">Stops following. The search keeps running, and the same submission finds it again.</param>
    /// <exception cref="CommandException">The search was cancelled or is disputed.</exception>
    public async Task<CampaignStatus> SubmitAsync(
        ParseResult parsed, GridClient link, Campaign campaign, CampaignSubmission submission, Terminal terminal,
        CancellationToken stop)
    {
        submission = submission with { Id = SubmissionId.Choose(submission, campaign, parsed.GetValue(Runs)!) };
        var response = await link.Client.SubmitCheckedAsync(submission, campaign);
        CommonOptions.CheckCampaign(response.Campaign);
        terminal.WriteMessage($"{response.Campaign}: {(response.IsNew ? "submitted" : "already submitted")}");
        var status = await ClusterSearch.FollowAsync(link, response.Campaign, terminal, stop);
        ClusterSearch.CheckOutcome(status);
        return status;
    }

    /// <summary>Connects to the cluster, or starts a silo in this process, and runs an analysis on it.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="campaign">The largest campaign that the analysis runs.</param>
    /// <param name="analyse">The analysis.</param>
    /// <param name="stop">Interrupts the analysis.</param>
    public Task<int> RunOnGridAsync(
        ParseResult parsed, Campaign campaign, Func<SearchGrid, Terminal, Task<int>> analyse, CancellationToken stop)
    {
        async Task<int> RunEmbeddedAsync(Terminal terminal)
        {
            await using var embedded = await EmbeddedGrid.StartAsync(
                campaign.Catalog, parsed.GetValue(Workers), store: UserCache.OpenSimulations());
            return await analyse(SearchGrid.FromEmbedded(embedded, campaign.Catalog), terminal);
        }

        return RunAsync(
            parsed, campaign, (link, terminal) => analyse(SearchGrid.FromCluster(link, campaign.Catalog), terminal),
            RunEmbeddedAsync, stop);
    }

    /// <summary>Runs a command on the cluster if there is one, and otherwise in this process.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="campaign">The largest campaign that the command runs.</param>
    /// <param name="onCluster">The command on a cluster.</param>
    /// <param name="inProcess">The command in this process.</param>
    /// <param name="stop">Interrupts the command. Repeating it continues the work.</param>
    public async Task<int> RunAsync(
        ParseResult parsed, Campaign campaign, Func<GridClient, Terminal, Task<int>> onCluster,
        Func<Terminal, Task<int>> inProcess, CancellationToken stop)
    {
        var block = CommonOptions.CheckBlock(parsed.GetValue(Block));
        var workers = CommonOptions.CheckWorkers(parsed.GetValue(Workers));
        var terminal = new Terminal(parsed.GetValue(_noColor));
        try
        {
            if (ClusterOption.Find(parsed.GetValue(Cluster)) is { } address)
            {
                if (parsed.GetValue(Cluster) is null)
                {
                    terminal.WriteMessage($"using the cluster at {address}; to compute here, add --cluster none");
                }

                await using var link = await ClusterConnection.OpenAsync(address, terminal, stop);
                return await onCluster(link, terminal);
            }

            CommonOptions.CheckMemory(new ScenarioPlan(campaign, block), workers);
            return await inProcess(terminal);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            terminal.WriteMessage("interrupted; run the same command again to continue");
            return ExitCode.Interrupted;
        }
    }
}
