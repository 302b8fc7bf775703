using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Output;

/// <summary>Prints the figures of the current configuration and of the proposal to standard error, once each.</summary>
internal sealed class PreliminaryPrinter(Terminal terminal, RunFolder run)
{
    private readonly List<long> _awaited = run.CanCompute ? [.. run.Campaign.FirstCells] : [];

    /// <summary>Prints the figures that have arrived since the last call.</summary>
    public void PrintNew()
    {
        foreach (var cell in _awaited.Where(cell => run.Find(cell) is not null).ToList())
        {
            _awaited.Remove(cell);
            foreach (var (index, line) in PreliminaryText.Describe(run, cell).Index())
            {
                terminal.WriteMessage(index == 0 ? line : $"  {line}");
            }
        }
    }
}
