namespace ScenarioGrid.Engine.Campaigns;

/// <summary>How the axes make cells.</summary>
public enum Design
{
    /// <summary>Every level with every other.</summary>
    Grid,

    /// <summary>Scrambled Sobol points.</summary>
    Sobol,

    /// <summary>Latin hypercube points.</summary>
    LatinHypercube,

    /// <summary>Pairs of Sobol points, and behind each pair one cell for each setting, which is the first point with
    /// that setting of the second.</summary>
    Saltelli,
}

/// <summary>The axes, their design, and the cells beside it: settings that make sense only together.</summary>
public sealed record Sweep(IReadOnlyList<Axis> Axes, Design Design, long Points)
{
    /// <summary>A sweep with nothing swept: one cell.</summary>
    public static Sweep None { get; } = new([], Design.Grid, 1);

    /// <summary>Cells of the design.</summary>
    public long Cells => Design == Design.Grid ? Axes.Aggregate(1L, (n, a) => checked(n * a.Levels)) : Points;

    /// <summary>One value per axis for each cell that is none of the design; they stand behind those of the
    /// design.</summary>
    public IReadOnlyList<double[]> Beside { get; init; } = [];

    /// <summary>The only cells that are run, ascending, by their numbers in the whole sweep; null for all. The first
    /// of them is cell 0 of the campaign.</summary>
    public IReadOnlyList<long>? Only { get; init; }

    /// <summary>Settings that were named together, in the order of the file.</summary>
    public IReadOnlyList<Package> Packages { get; init; } = [];

    /// <summary>"package gauntlet-2024" for its cell; null for others.</summary>
    public string? PackageOf(long cell) => Packages.Any(p => p.Cell == cell)
        ? string.Join(", ", Packages.Where(p => p.Cell == cell).Select(p => $"package {p.Name}")) : null;
}

/// <summary>Settings that make sense only together, such as a published recommendation.</summary>
/// <param name="Name">Name in the campaign file.</param>
/// <param name="Cell">Number of its cell: one of the design that has the same settings, else one beside it.</param>
public sealed record Package(string Name, long Cell);
