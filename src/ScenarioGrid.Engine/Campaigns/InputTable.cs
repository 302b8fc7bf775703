using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>One use of a table of input data in a campaign.</summary>
/// <param name="Name">The instance and key that refer to the table, such as "aave.positions".</param>
/// <param name="Hash">The SHA-256 of the table.</param>
/// <param name="Summary">The description of the data.</param>
public sealed record InputTable(string Name, string Hash, DataSummary Summary);

/// <summary>The description of input data, by which a user can check that the right files were read correctly.
/// </summary>
/// <param name="Content">A noun phrase for the type of data, such as "book of positions".</param>
/// <param name="Figures">The key figures, in reading order.</param>
public sealed record DataSummary(string Content, IReadOnlyList<DataFigure> Figures)
{
    /// <summary>Returns the value of a figure, or 0 if the table has none of that name.</summary>
    public double GetFigure(string name) => Figures.Where(figure => figure.Name == name).Sum(figure => figure.Value);

    /// <summary>Properties of the data that make results less reliable, each with its remedy.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>True if all paths replay the same record, so that their intervals omit its uncertainty.</summary>
    public bool IsOneHistory { get; init; }
}

/// <summary>One key figure of input data.</summary>
/// <param name="Name">The stable name in JSON output, such as "liquidatableDebt".</param>
/// <param name="Label">The description for readers.</param>
/// <param name="Value">The value in base units.</param>
/// <param name="Unit">The unit.</param>
public sealed record DataFigure(string Name, string Label, double Value, UnitInfo Unit);
