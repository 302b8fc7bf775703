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
                terminal.WriteMessage($"  {direction.Name}: {Describe(bracket, "this change")}");
            }
        }
        else
        {
            _mildest = progress.Brackets.Append(_mildest).MinBy(bracket => (bracket.High, -bracket.Low));
            terminal.WriteMessage($"  mildest combination: {Describe(_mildest, "the size of a listed change")}");
        }

        if (progress.MaxCasesLeft > 0)
        {
            var seconds = _clock.Elapsed.TotalSeconds * progress.MaxCasesLeft / progress.CasesDone;
            terminal.WriteMessage(FormattableString.Invariant(
                $"  {progress.CasesDone} cases done; up to {progress.MaxCasesLeft} more, ")
                + $"which would take roughly {Terminal.FormatDuration(seconds)}");
        }
    }

    private static string Describe(Bracket bracket, string unit) => double.IsFinite(bracket.High)
        ? FormattableString.Invariant($"breaks between {bracket.Low:0.###} and {bracket.High:0.###} times {unit}")
        : FormattableString.Invariant($"no breach up to {bracket.Low:0.###} times {unit}");
}
