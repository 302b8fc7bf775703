using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Assumptions;

/// <summary>One configuration in one case, with the inputs that are assumed in it.</summary>
/// <param name="plan">The plan of the campaign.</param>
/// <param name="name">The name of the stress case, or null for the base case.</param>
/// <param name="stated">The request that simulates the case at the stated values.</param>
internal sealed class VariedCase(ScenarioPlan plan, string? name, CaseRequest stated)
{
    /// <summary>The number of times that values are drawn again because they violate a constraint.</summary>
    private const int MaxAttempts = 32;

    public Campaign Campaign => plan.Campaign;

    public string? Name => name;

    public CaseRequest Stated => stated;

    /// <summary>The number of paths on which values are compared in order to find the worst.</summary>
    public int PilotPaths => Math.Max(Math.Min(32, stated.Paths), stated.Paths / 12);

    /// <summary>The inputs that keep their stated values, as if they had been measured.</summary>
    public IReadOnlyList<AssumedRange> Known { get; init; } = [];

    /// <summary>The assumptions. The listed ones come first.</summary>
    public Assumption[] Assumptions => field ??=
        Array.FindAll(Assumption.FindAll(plan, stated.Settings), input => !Known.Any(input.Range.Overlaps));

    /// <summary>Returns true if a simulation failed because its inputs cannot occur together.</summary>
    public static bool ViolatesConstraint(CellResult result) =>
        result.Error?.StartsWith("rule:", StringComparison.Ordinal) == true;

    /// <summary>Returns the request for some changed inputs, on the first paths of the stated case.</summary>
    public CaseRequest CreateRequest(IEnumerable<InputOverride> changes, int paths) => stated with
    {
        Paths = paths,
        Overrides = [.. stated.Overrides, .. changes],
        MeasuresOnlyCriteria = true,
        KeepsPathValues = true,
    };

    /// <summary>Returns the overrides that give each of the first assumptions a value.</summary>
    public IEnumerable<InputOverride> Set(double[] values) =>
        Assumptions.Zip(values).SelectMany(pair => pair.First.Set(pair.Second));

    /// <summary>Returns a value of every assumption. Equal numbers give equal draws in all cells.</summary>
    public double[] Draw(int number)
    {
        var values = Array.ConvertAll(Assumptions, assumption => Draw(assumption, number, attempt: 0));
        for (var attempt = 1; FindViolations(values) is { Count: > 0 } owners; attempt++)
        {
            foreach (var (index, assumption) in Assumptions.Index().Where(a => owners.Overlaps(a.Item.Range.Owners)))
            {
                values[index] = attempt < MaxAttempts ? Draw(assumption, number, attempt) : assumption.Range.Value;
            }
        }

        return values;
    }

    private double Draw(Assumption assumption, int number, int attempt)
    {
        const double Scale = 1.0 / (1L << 32);
        var key = PhiloxKey.Create(Campaign.Seed, $"assumption:{assumption.Range.Key}");
        var words = Philox.Generate(new PhiloxBlock((uint)number, (uint)attempt, 0, 0), key);
        return assumption.Draw(words.W0 * Scale, words.W1 * Scale);
    }

    /// <summary>Returns the owners whose changed values violate a constraint between parameters.</summary>
    private HashSet<string> FindViolations(double[] drawn)
    {
        var owners = new HashSet<string>();
        foreach (var changes in Set(drawn).GroupBy(change => change.Owner))
        {
            var (kind, values) = Assumption.GetValues(plan, changes.Key, stated.Settings);
            foreach (var change in changes)
            {
                values[kind.IndexOf(change.Name)] = change.Value;
            }

            if (kind.Check(values).Any())
            {
                owners.Add(changes.Key);
            }
        }

        return owners;
    }
}
