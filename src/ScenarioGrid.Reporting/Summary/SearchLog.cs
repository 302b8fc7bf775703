using System.Diagnostics;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using static System.FormattableString;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>The lines that describe the progress of a search, for a terminal or the log of a campaign.</summary>
/// <param name="write">Receives each line.</param>
public sealed class SearchLog(Action<string> write) : ISearchLog
{
    /// <summary>The start of these lines in the log of a campaign.</summary>
    public const string Prefix = "search: ";

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private Bracket _mildest = new(0, double.PositiveInfinity);

    /// <inheritdoc/>
    public void BeginRound(SearchPhase phase, Campaign campaign, int cells) =>
        write($"{SearchPhaseText.GetLabel(phase)}: {Prose.Count(cells, "configuration")} x {campaign.PathsText} paths");

    /// <inheritdoc/>
    public void EndRound(SearchPhase phase, IReadOnlyList<CellResult> results)
    {
        if (results.Count(result => result.Error is not null) is > 0 and var failed)
        {
            write(Invariant($"{SearchPhaseText.GetLabel(phase)}: {failed} configurations failed"));
        }
    }

    /// <inheritdoc/>
    public void AddBrackets(IReadOnlyList<StressDirection> directions, ReverseStressProgress progress)
    {
        if (progress.Phase == SearchPhase.SingleStresses)
        {
            foreach (var (direction, bracket) in directions.Zip(progress.Brackets))
            {
                write($"  {direction.Name}: {Describe(bracket, "this change")}");
            }
        }
        else
        {
            _mildest = progress.Brackets.Append(_mildest).MinBy(bracket => (bracket.High, -bracket.Low));
            write($"  mildest combination: {Describe(_mildest, "the size of a listed change")}");
        }

        if (progress.MaxCasesLeft > 0)
        {
            var seconds = Math.Ceiling(_clock.Elapsed.TotalSeconds * progress.MaxCasesLeft / progress.CasesDone);
            write(Invariant($"  {progress.CasesDone} cases done; up to {progress.MaxCasesLeft} more, ")
                + $"which would take roughly {Figures.Format(seconds, Second.Info)}");
        }
    }

    private static string Describe(Bracket bracket, string unit) => double.IsFinite(bracket.High)
        ? Invariant($"breaks between {bracket.Low:0.###} and {bracket.High:0.###} times {unit}")
        : Invariant($"no breach up to {bracket.Low:0.###} times {unit}");
}
