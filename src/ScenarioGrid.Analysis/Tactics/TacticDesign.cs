using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Tactics;

/// <summary>The space-filling design with which a search begins. It ignores the tactic in the file.</summary>
internal static class TacticDesign
{
    /// <summary>The share of the points that lies at each end of a range.</summary>
    private const double ShareAtEachEnd = 0.1;

    /// <summary>Returns the tactic that starts at once and sets everything else to its largest value.</summary>
    /// <remarks>It gives an attacker who waits for a rare chance the most time.</remarks>
    public static Tactic GetLongest(TacticSpace space) => new(
        [.. space.Dimensions.Select((_, index) => (double?)(index == space.OnsetDimension ? 0 : 1))], IsGated: true);

    /// <summary>Returns scrambled Sobol points that include both ends of every range.</summary>
    /// <remarks>
    /// The gate is off on three points in four, because with it most tactics have a profit of exactly 0. The rest keep
    /// it, because only the gate lets an attacker wait for a profitable moment.
    /// </remarks>
    public static IEnumerable<Tactic> Create(TacticSpace space, int count, ulong seed)
    {
        var dimensions = space.Dimensions.Count;
        var sobol = new SobolSequence(Math.Min(dimensions + 1, SobolSequence.MaxDimensions), seed);
        double GetCoordinate(int point, int dimension) => sobol.Coordinate(point, dimension % sobol.Dimensions);
        double? GetPosition(int point, int dimension) => point / 2 == dimension
            ? point % 2
            : Math.Clamp((GetCoordinate(point, dimension) - ShareAtEachEnd) / (1 - 2 * ShareAtEachEnd), 0, 1);

        // Harm often needs several tactics at their largest values at once, which Sobol points rarely combine.
        var longest = GetLongest(space);
        yield return longest;
        foreach (var onset in (double[])[0, 1.0 / 3, 2.0 / 3, 1])
        {
            var ungated = longest with { IsGated = false };
            yield return space.OnsetDimension is { } onsetDimension ? ungated.With(onsetDimension, onset) : ungated;
        }

        var stressOnsets = new Queue<double>(space.StressOnsets);
        for (var point = 0; point < Math.Max(count, 2 * dimensions); point++)
        {
            var tactic = new Tactic(
                [.. Enumerable.Range(0, dimensions).Select(dimension => GetPosition(point, dimension))],
                IsGated: GetCoordinate(point, dimensions) < 0.25);
            var followsStress = point >= 2 * dimensions && point % 2 == 0 && stressOnsets.Count > 0;
            yield return followsStress ? tactic.With(space.OnsetDimension!.Value, stressOnsets.Dequeue()) : tactic;
        }
    }
}
