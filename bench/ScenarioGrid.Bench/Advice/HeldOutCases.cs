using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Bench.Advice;

/// <summary>A stress case that was not used to choose the recommendation.</summary>
/// <param name="Name">The stressed risk factors and their severities.</param>
/// <param name="Axes">The uncertainties that differ from the base case, each with a single level.</param>
public sealed record HeldOutCase(string Name, IReadOnlyList<Axis> Axes);

/// <summary>
/// Generator of held-out stress cases, which combine a campaign's default and user-defined uncertainties at new
/// severities.
/// </summary>
/// <remarks>
/// Uncertainties that worsen together (pools, keepers, shocks) form one risk factor. Each factor keeps its base value
/// in half of the cases. In the others, its severity is between <see cref="MinSeverity"/> and
/// <see cref="MaxSeverity"/>, where 0 is the base case and 1 is the worst value used for the recommendation. Latin
/// hypercube sampling covers this range with few cases.
/// </remarks>
public static class HeldOutCases
{
    /// <summary>Lowest severity. It worsens a 50 % stress by about 20 %, and shocks by about 10 %.</summary>
    private const double MinSeverity = 0.45;

    /// <summary>Highest severity. It worsens a 50 % stress by about 67 %, and shocks by about 25 %.</summary>
    private const double MaxSeverity = 1.25;

    /// <summary>Draws the stress cases, omitting any that equal the base case.</summary>
    public static IReadOnlyList<HeldOutCase> Draw(Campaign campaign, int count, ulong seed)
    {
        var system = new BoundScenario(campaign.Instances, campaign.Shocks, campaign.Crises, campaign.Correlations,
            new Dictionary<string, SpecMap>(), new Dictionary<string, SpecMap>());
        var factors = FindRiskFactors(campaign, system);
        if (factors.Count == 0)
        {
            return [];
        }

        var draws = new LatinHypercube(count, factors.Count, seed);
        var cases = new List<HeldOutCase>();
        for (var index = 0; index < count; index++)
        {
            var stressed = factors
                .Select((factor, d) => (Factor: factor, Severity: ToSeverity(draws.Coordinate(index, d))))
                .Where(s => s.Severity > 0)
                .ToList();
            if (stressed.Count == 0)
            {
                continue;
            }

            var labels = stressed.Select(s => FormattableString.Invariant($"{s.Factor.Name} {s.Severity:0.0}"));
            var axes = stressed.SelectMany(s => s.Factor.Parts.Select(p => p.At(s.Severity, system)));
            cases.Add(new HeldOutCase(string.Join(", ", labels), [.. axes]));
        }

        return cases;
    }

    private static double ToSeverity(double draw) =>
        draw < 0.5 ? 0 : MinSeverity + (MaxSeverity - MinSeverity) * (2 * draw - 1);

    private static List<RiskFactor> FindRiskFactors(Campaign campaign, BoundScenario system)
    {
        var problems = new DiagnosticBag();
        var defaults = new UncertaintyBinder(system, campaign.Sweep, new KeyReader(problems), new ValueReader(problems))
            .Read(null, [], hasLimits: true);
        var userAxes = campaign.StressCases.IsUserDefined ? campaign.StressCases.Axes : [];

        // A default uncertainty belongs to the first default stress case that changes it.
        StressCase? FirstCaseChanging(int a) =>
            defaults.All.FirstOrDefault(w => w.Settings![a] != defaults.BaseValues[a]);
        var parts = defaults.Axes
            .Select((axis, a) => (Axis: axis, Base: defaults.BaseValues[a], Case: FirstCaseChanging(a), Index: a))
            .Where(p => p.Case is not null && userAxes.All(x => x.Name != p.Axis.Name));
        var defaultFactors = parts.GroupBy(p => p.Case!).Select(g => new RiskFactor(
            g.Key.Name, [.. g.Select(p => new StressRange(p.Axis, p.Base, g.Key.Settings![p.Index]))]));
        var baseValues = campaign.StressCases.BaseValues;
        var userFactors = userAxes.Select((axis, a) => new RiskFactor(
            axis.Name, [new StressRange(axis, baseValues[a], Farthest(axis, baseValues[a]))]));
        return [.. userFactors, .. defaultFactors];
    }

    private static double Farthest(Axis axis, double expected) =>
        Enumerable.Range(0, axis.Levels).Select(axis.Value).MaxBy(v => Math.Abs(v - expected));

    private sealed record RiskFactor(string Name, IReadOnlyList<StressRange> Parts);

    private sealed record StressRange(Axis Axis, double Expected, double Worst)
    {
        /// <summary>
        /// Returns the axis fixed at the given severity. Interpolation is geometric, or linear if the range includes
        /// zero. A categorical parameter takes its worst value.
        /// </summary>
        public Axis At(double severity, BoundScenario system)
        {
            if (Axis.Unit is null)
            {
                return WithSingleLevel(Worst);
            }

            var parameter = system.GetParameter(Axis);
            var value = Expected * Worst > 0 ? Expected * Math.Pow(Worst / Expected, severity)
                : Expected + (Worst - Expected) * severity;
            var rounded = parameter.IsInteger ? Math.Round(value) : value;
            return WithSingleLevel(Math.Clamp(rounded, parameter.Low, parameter.High));
        }

        private Axis WithSingleLevel(double value) =>
            Axis with { ListedLevels = [value], LevelLabels = [Axis.FormatValue(value)], Levels = 1 };
    }
}
