using System.Globalization;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Pareto;

/// <summary>A cell with everything a choice between cells needs.</summary>
/// <param name="Index">Number of the cell in the sweep.</param>
/// <param name="Settings">Value of each swept parameter, in base units, in the order of the sweep.</param>
/// <param name="Objectives">Estimate of each objective in the expected world, in the order of the objectives.</param>
/// <param name="Thresholds">Outcome of each threshold in the expected world, in the order of the thresholds.</param>
public sealed record MeasuredCell(
    long Index, double[] Settings, Estimate[] Objectives, ThresholdVerdict[] Thresholds)
{
    /// <summary>What people call it, "package gauntlet-2024" or "today"; null for most cells.</summary>
    public string? Name { get; init; }

    /// <summary>"cell 6", or "cell 6, package gauntlet-2024".</summary>
    public string Title => string.Create(
        CultureInfo.InvariantCulture, $"cell {Index}{(Name is null ? "" : ", ")}{Name}");

    /// <summary>False for a cell that stands beside the sweep.</summary>
    public bool IsSwept { get; init; } = true;

    /// <summary>The other worlds that it met, in the order of the campaign; cells that fail in the expected one meet
    /// none.</summary>
    public IReadOnlyList<MeasuredWorld> Worlds { get; init; } = [];

    /// <summary>True when every threshold passes on its confidence bound in the expected world, and in as many of the
    /// worlds that the campaign names as it asks for; true without thresholds.</summary>
    public bool Passes => IsHeld && Array.TrueForAll(Thresholds, t => t.Verdict == Verdict.Pass);

    /// <summary>The attacks that cannot take effect in this cell because of how the scenario is set up, for example a
    /// horizon that ends before the attack does. Attacks that the configuration itself deters are not listed.</summary>
    public IReadOnlyList<string> InfeasibleAttacks { get; init; } = [];

    /// <summary>True if the scenario lets every attack take effect in this cell.</summary>
    public bool IsTested => InfeasibleAttacks.Count == 0;

    /// <summary>False where a world that the campaign names breaks it.</summary>
    public bool IsHeld { get; init; } = true;

    /// <summary>True where more of these worlds break it beyond noise than may.</summary>
    public bool IsRefuted { get; init; }

    /// <summary>What all thresholds come to: undecided where the cell does not pass and nothing refutes it.</summary>
    public Verdict Verdict => Passes ? Verdict.Pass
        : IsRefuted || Array.Exists(Thresholds, t => t.Verdict == Verdict.Fail) ? Verdict.Fail
        : Verdict.Undecided;

    /// <summary>How far the estimates are from the nearest limit in any world, over the limit's size.</summary>
    public double Margin => Thresholds.Concat(Worlds.SelectMany(w => w.Thresholds))
        .Select(t => t.Margin).DefaultIfEmpty().Min();

    /// <summary>The objectives of cells in the expected world, then in each of the others that all of them met: a world
    /// that some cell cannot be in does not compare them.</summary>
    public static IReadOnlyList<Estimate[][]> Together(IReadOnlyList<MeasuredCell> cells)
    {
        ArgumentNullException.ThrowIfNull(cells);
        var met = cells.Select(c => c.Worlds.ToDictionary(w => w.Name, w => w.Objectives)).ToArray();
        return
        [
            [.. cells.Select(c => c.Objectives)],
            .. cells[0].Worlds.Where(w => Array.TrueForAll(met, m => m.ContainsKey(w.Name)))
                .Select(w => met.Select(m => m[w.Name]).ToArray()),
        ];
    }

    /// <summary>The cells without worlds that changed nothing, which would count as worlds that broke nothing: no cell
    /// breaks there, and two of them are equal to the last digit in every cell, although what they come to is
    /// random.</summary>
    public static IEnumerable<MeasuredCell> WithoutIdleWorlds(IReadOnlyList<MeasuredCell> cells)
    {
        ArgumentNullException.ThrowIfNull(cells);
        var worlds = cells.SelectMany(c => c.Worlds.Select(w => (Cell: c.Index, World: w))).GroupBy(w => w.World.Name)
            .Where(w => w.All(c => c.World.Holds && !c.World.IsDoubtful)
                && w.Any(c => c.World.Objectives.Any(o => o.StandardError > 0)))
            .Select(w => w.ToArray()).ToArray();
        var idle = worlds.Where(a => worlds.Any(b => b != a && b.Length == a.Length && a.Zip(b).All(
            c => c.First.Cell == c.Second.Cell
                && c.First.World.Objectives.SequenceEqual(c.Second.World.Objectives)
                && c.First.World.Thresholds.SequenceEqual(c.Second.World.Thresholds))))
            .Select(w => w[0].World.Name).ToHashSet();
        return idle.Count == 0 ? cells
            : cells.Select(c => c with { Worlds = [.. c.Worlds.Where(w => !idle.Contains(w.Name))] });
    }

    /// <summary>How many of the other worlds it holds in: where an estimate is beyond its limit, it does not, although
    /// so few paths prove nothing.</summary>
    public int Held => Worlds.Count(w => w.Holds && !w.IsDoubtful);

    /// <summary>The noise of each of <see cref="Objectives"/> by group of paths (<see cref="SharedNoise"/>); empty
    /// where it is not known.</summary>
    public IReadOnlyList<float[]> Noise { get; init; } = [];

    /// <summary>The same of each of <see cref="Means"/>.</summary>
    public IReadOnlyList<float[]> MeanNoise
    {
        get => field ?? Noise;
        init;
    }

    /// <summary>What is compared when a cell is chosen: each objective as its mean over the worlds that the campaign
    /// names, the expected one among them; where it names none, in the expected world.</summary>
    public IReadOnlyList<Estimate> Means
    {
        get => field ?? Objectives;
        init;
    }
}

/// <summary>What a cell comes to in a world that is not the expected one.</summary>
/// <param name="Name">What is different there.</param>
/// <param name="Objectives">Estimate of each objective.</param>
/// <param name="Thresholds">Outcome of each threshold.</param>
/// <param name="Holds">True when it counts as holding there: surely, where the campaign names its worlds; else unless
/// it surely breaks.</param>
public sealed record MeasuredWorld(string Name, Estimate[] Objectives, ThresholdVerdict[] Thresholds, bool Holds)
{
    /// <summary>True where so few paths prove nothing: an estimate is beyond its limit and may not be, or the other way
    /// round.</summary>
    public bool IsDoubtful => Holds
        ? Array.Exists(Thresholds, t => t.Margin < 0) : !Array.Exists(Thresholds, t => t.Verdict == Verdict.Fail);

    /// <summary>True where a threshold surely breaks.</summary>
    public bool Breaks => !Holds && !IsDoubtful;
}
