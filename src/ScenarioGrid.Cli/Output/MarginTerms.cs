using ScenarioGrid.Models.Margin.Parts;
using ScenarioGrid.Starters.Options;

namespace ScenarioGrid.Cli.Output;

/// <summary>An options exchange's margin terms today and after any changes.</summary>
/// <param name="Today">Today's terms.</param>
/// <param name="Proposed">The terms after the changes.</param>
/// <param name="Terms">Each term that the command line names.</param>
internal sealed record MarginTerms(
    OptionMarginParameters Today, OptionMarginParameters Proposed, IReadOnlyList<MarginTerm> Terms)
{
    public bool HasChanges => Today != Proposed;
}
