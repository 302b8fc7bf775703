using System.Diagnostics;
using System.Globalization;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Cli.Output;

/// <summary>How far a campaign on a cluster is: one line redrawn on a terminal, a plain line per tenth when piped.
/// </summary>
/// <param name="terminal">Where the line is drawn.</param>
public sealed class ClusterProgress(Terminal terminal)
{
    private static readonly TimeSpan Window = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan QuietMost = TimeSpan.FromSeconds(30);

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly Queue<(TimeSpan At, long Done, long PathTicks)> _seen = new();
    private readonly HashSet<string> _troubles = new(StringComparer.Ordinal);
    private (long Tenth, CampaignState State, TimeSpan At)? _said;

    /// <summary>Shows a state.</summary>
    /// <param name="status">The state.</param>
    /// <param name="silos">Silos that work, or null when unknown.</param>
    public void Show(CampaignStatus status, int? silos)
    {
        var now = _clock.Elapsed;
        _seen.Enqueue((now, status.Done, status.PathTicks));
        while (_seen.Count > 2 && now - _seen.Peek().At > Window)
        {
            _seen.Dequeue();
        }

        NoteTrouble(status);
        if (terminal.IsLive)
        {
            var bar = new string('#', (int)(Share(status) * 24)).PadRight(24, '.');
            terminal.Live($"cells [{bar}] {Text(status, silos)}");
            return;
        }

        var tenth = (long)(Share(status) * 10);
        if (_said is null || _said.Value.Tenth != tenth || _said.Value.State != status.State
            || now - _said.Value.At > QuietMost)
        {
            _said = (tenth, status.State, now);
            terminal.Note($"cells {Text(status, silos)}");
        }
    }

    /// <summary>Says, once, why a campaign that has not ended is not computed, or what is in doubt of one that
    /// has.</summary>
    public void NoteTrouble(CampaignStatus status)
    {
        var trouble = !status.HasEnded ? status.Reason
            : status.Doubtful > 0 ? Doubt(status.Campaign, status.Doubtful) : null;
        if (trouble is { Length: > 0 } && _troubles.Add($"{status.Campaign}: {trouble}"))
        {
            terminal.Note($"{status.Campaign}: {trouble}");
        }
    }

    /// <summary>What to do when silos disagree.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="cells">Cells on which they do.</param>
    public static string Doubt(string campaign, long cells) => Invariant($"IN DOUBT: silos disagree on {cells} cells, ")
        + $"named by: scenariogrid logs {campaign}; have a third silo decide with: scenariogrid retry {campaign}";

    /// <summary>How a campaign ended, or stands, in one line.</summary>
    public static string Summary(CampaignStatus status)
    {
        var took = status.EndedMs > 0
            ? $" in {Terminal.Duration((status.EndedMs - status.SubmittedMs) / 1000.0)}"
            : "";
        var hash = status.ResultHash is { } full ? $", sha256 {full[..16]}" : "";
        var repeated = status.Repeated > 0 ? Invariant($", {status.Repeated} computed again") : "";
        var reason = status is { State: CampaignState.Cancelled, Reason: { Length: > 0 } why } ? $": {why}" : "";
        var doubtful = status.Doubtful > 0 ? Invariant($", {status.Doubtful} in doubt") : "";
        var passing = status.Passing is { } count ? Invariant($", {count} pass every threshold") : "";
        var undecided = status.Undecided > 0 ? Invariant($", {status.Undecided} undecided") : "";
        return Invariant($"{status.Campaign} {StateText(status.State)}{took}: {status.Done}/{status.Cells} cells, ")
            + Invariant($"{status.Failed} failed{doubtful}{passing}{undecided}{repeated}{hash}{reason}")
            + $"; status: {status.Status.ToCode()}";
    }

    /// <summary>A state in the words of the API.</summary>
    public static string StateText(CampaignState state) => state.ToString().ToLowerInvariant();

    private static string Invariant(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);

    private static double Share(CampaignStatus status) =>
        status.Cells == 0 ? 1 : (double)status.Done / status.Cells;

    private string Text(CampaignStatus status, int? silos)
    {
        var first = _seen.Peek();
        var last = _seen.Last();
        var seconds = (last.At - first.At).TotalSeconds;
        var rate = "";
        var eta = "";
        if (seconds > 0 && last.PathTicks > first.PathTicks)
        {
            rate = $"  {Terminal.Short((last.PathTicks - first.PathTicks) / seconds)} path-ticks/s";
        }

        if (seconds > 0 && last.Done > first.Done && status.Done < status.Cells)
        {
            eta = $"  ETA {Terminal.Duration((status.Cells - last.Done) * seconds / (last.Done - first.Done))}";
        }

        var count = silos is { } n ? Invariant($"  {n} silo{(n == 1 ? "" : "s")}") : "";
        var failed = status.Failed > 0 ? Invariant($"  failed {status.Failed}") : "";
        var state = status.State == CampaignState.Running ? "" : $"  {StateText(status.State)}";
        return Invariant($"{status.Done}/{status.Cells}: {Share(status):0 %}") + rate + eta + count + failed + state;
    }
}
