using System.Diagnostics;
using ScenarioGrid.Analysis.Search;

namespace ScenarioGrid.Cli.Output;

/// <summary>Prints the brackets and the remaining time of a reverse stress test after each of its rounds.</summary>
/// <param name="terminal">The output.</param>
/// <param name="directions">The stress directions of the test.</param>
internal sealed class ReverseStressDisplay(Terminal terminal, IReadOnlyList<StressDirection> directions)
{
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private Bracket _mildest = new(0, double.PositiveInfinity);

    /// <summary>Prints the state of the test.</summary>
    public void Show(ReverseStressProgress progress)
    {
        if (progress.Phase == SearchPhase.SingleStresses)
        {
            foreach (var (direction, bracket) in directions.Zip(progress.Brackets))
            {
                terminal.WriteMessage($"  {direction.Name}: {Describe(bracket, "severity")}");
            }
        }
        else
        {
            _mildest = progress.Brackets.Append(_mildest).MinBy(bracket => (bracket.High, -bracket.Low));
            terminal.WriteMessage($"  mildest combination: {Describe(_mildest, "distance")}");
        }

        if (progress.MaxCasesLeft > 0)
        {
            var seconds = _clock.Elapsed.TotalSeconds * progress.MaxCasesLeft / progress.CasesDone;
            terminal.WriteMessage(FormattableString.Invariant(
                $"  {progress.CasesDone} cases done; up to {progress.MaxCasesLeft} more, ")
                + $"which would take about {Terminal.FormatDuration(seconds)}");
        }
    }

    private static string Describe(Bracket bracket, string scale) => double.IsFinite(bracket.High)
        ? FormattableString.Invariant($"breaks at a {scale} between {bracket.Low:0.###} and {bracket.High:0.###}")
        : FormattableString.Invariant($"no breach up to a {scale} of {bracket.Low:0.###}");
}
