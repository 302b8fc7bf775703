using System.Text.Json.Serialization;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The sampling design that turns axes into configurations.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<Design>))]
public enum Design
{
    /// <summary>Full factorial grid: every combination of levels.</summary>
    Grid = 0,

    /// <summary>Scrambled Sobol points.</summary>
    Sobol = 1,

    /// <summary>Latin hypercube points.</summary>
    LatinHypercube = 2,

    /// <summary>
    /// Saltelli's design for sensitivity analysis. Each pair of Sobol points is followed by one point per axis, which
    /// is the first point with that coordinate taken from the second.
    /// </summary>
    Saltelli = 3,
}

/// <summary>The configurations of a campaign: the axes, their sampling design and extra cells for presets.</summary>
/// <param name="Axes">The settings that vary between configurations.</param>
/// <param name="Design">The way in which the values of the axes are combined.</param>
/// <param name="Points">The number of configurations in a sampled design. A full grid ignores it.</param>
public sealed record Sweep(IReadOnlyList<Axis> Axes, Design Design, long Points)
{
    /// <summary>A sweep without axes, which has one cell.</summary>
    public static Sweep None { get; } = new([], Design.Grid, 1);

    /// <summary>Number of cells in the sampling design, excluding extra cells.</summary>
    public long Cells => Design == Design.Grid ? Axes.Aggregate(1L, (n, a) => checked(n * a.Levels)) : Points;

    /// <summary>
    /// The cells outside the sampling design, with one value per axis. They are numbered after the cells of the design.
    /// </summary>
    public IReadOnlyList<double[]> ExtraCells { get; init; } = [];

    /// <summary>
    /// The subset of cells to run, as ascending numbers in the full sweep, or null to run all. The first of them
    /// becomes cell 0 of the campaign.
    /// </summary>
    public IReadOnlyList<long>? Only { get; init; }

    /// <summary>
    /// The points of a sample that would repeat an earlier one, each with the number of the combination of values that
    /// takes its place. It is null if there are none.
    /// </summary>
    public IReadOnlyDictionary<long, long>? Replacements { get; init; }

    /// <summary>True if the file has a preset named "proposal" that <see cref="Only"/> leaves out.</summary>
    public bool OmitsProposal { get; init; }

    /// <summary>The presets in the order of the file.</summary>
    public IReadOnlyList<Preset> Presets { get; init; } = [];

    /// <summary>Returns the sweep with cells added after all its own.</summary>
    public Sweep AddCells(IReadOnlyList<double[]> cells)
    {
        var numbers = cells.Select((_, index) => Cells + ExtraCells.Count + index);
        return this with { ExtraCells = [.. ExtraCells, .. cells], Only = Only?.Concat(numbers).ToArray() };
    }

    /// <summary>Returns the sweep with only some of its cells, and the current configuration's new number.</summary>
    /// <param name="cells">The cell numbers, in ascending order.</param>
    /// <param name="current">The cell of the current configuration, or null.</param>
    internal (Sweep Sweep, long? Current) Restrict(long[] cells, long? current)
    {
        long? Renumber(long? cell) =>
            cell is { } old && Array.BinarySearch(cells, old) is >= 0 and var index ? index : null;
        var kept = Presets.Where(preset => Renumber(preset.Cell) is not null);
        var restricted = this with
        {
            Only = Array.ConvertAll(cells, cell => Only?[(int)cell] ?? cell),
            OmitsProposal = OmitsProposal || Presets.Except(kept).Any(preset => preset.IsProposal),
            Presets = [.. kept.Select(preset => preset with { Cell = Renumber(preset.Cell)!.Value })],
        };
        return (restricted, Renumber(current));
    }

    /// <summary>Returns the display name of a cell that is a preset or the current configuration, or null.</summary>
    public string? GetCellName(long cell, long? current) => (GetPresetLabel(cell), current == cell) switch
    {
        ({ } preset, true) => $"{preset}, current",
        (var preset, false) => preset,
        _ => "current",
    };

    /// <summary>Returns a label that names the presets of a cell, or null if it has none.</summary>
    public string? GetPresetLabel(long cell) => Presets.Any(p => p.Cell == cell)
        ? string.Join(", ", Presets.Where(p => p.Cell == cell).Select(p => p.IsProposal ? p.Name : $"preset {p.Name}"))
        : null;
}

/// <summary>A named group of settings, such as a published recommendation.</summary>
/// <param name="Name">Name in the campaign file.</param>
/// <param name="Cell">The number of the design cell with the same settings, or else of an extra cell.</param>
public sealed record Preset(string Name, long Cell)
{
    /// <summary>True for the preset named "proposal", which is the change under discussion.</summary>
    internal bool IsProposal => IsProposalName(Name);

    /// <summary>Returns true if a preset with this name is the proposal.</summary>
    public static bool IsProposalName(string name) => name.Equals("proposal", StringComparison.OrdinalIgnoreCase);
}
