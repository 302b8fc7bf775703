using ScenarioGrid.Engine.Inputs.Positions;

namespace ScenarioGrid.Starters.Lending;

/// <summary>The names by which a <see cref="StarterCampaign"/> refers to its input files.</summary>
/// <param name="Positions">The file of positions.</param>
/// <param name="Assets">The file of assets.</param>
/// <param name="Markets">The file of markets that <c>calibrate</c> wrote, or null.</param>
public sealed record StarterFiles(string Positions, string Assets, string? Markets)
{
    /// <summary>The options with which the book is read.</summary>
    public PositionFileOptions Options { get; init; } = new();

    /// <summary>The file that defines the lender, or null if the campaign defines it.</summary>
    public ImportedLender? Imported { get; init; }

    /// <summary>Returns the keys of <c>positions</c> that describe the layout of the files.</summary>
    internal IEnumerable<string> FormatLayout() => StarterYaml.FormatLayout(Options);
}
