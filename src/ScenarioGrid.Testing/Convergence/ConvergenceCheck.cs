using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Testing.Convergence;

/// <summary>Checks that a component's results do not depend on the length of the tick.</summary>
/// <remarks>
/// <para>
/// The component runs alone on inputs that are functions of continuous time: constant, a ramp and a pulse. A quarter of
/// a block, 5 blocks and 25 blocks are compared with one block, an hour with 25 blocks, and 8 hours with one hour, up
/// to the limits of <see cref="Component.GetTickLimits"/>. The step also changes midway, in both directions.
/// </para>
/// <para>
/// Totals, final values and means over time must agree within 5 %, with an absolute floor near zero. Random outputs
/// must agree in mean and variance within a further four standard errors. The seeds are fixed, so a failure repeats.
/// </para>
/// </remarks>
public sealed class ConvergenceCheck
{
    /// <summary>The name of the property in test output.</summary>
    public const string Name = "results do not depend on the tick";

    // A small sample finds the suspect ports of a random component, and a larger, independent one decides.
    private const int ScreeningPaths = 32;
    private const double ScreeningErrors = 3;
    private const int DecidingPaths = 128;
    private const double DecidingErrors = 4;

    private readonly ConvergenceSubject _subject;
    private readonly SortedDictionary<string, string> _failures = new(StringComparer.Ordinal);
    private bool _isExercised;

    private ConvergenceCheck(ConvergenceSubject subject) => _subject = subject;

    /// <summary>Returns the first failure of each output and push that depends on the tick.</summary>
    /// <param name="kind">The kind under test.</param>
    /// <param name="catalog">The kinds that it may be coupled to. They supply the calm values of its inputs.</param>
    /// <param name="setup">Parameters and inputs that replace the defaults, or null.</param>
    /// <exception cref="ArgumentException">The setup has an unknown name or an invalid value.</exception>
    public static IReadOnlyList<ConvergenceFailure> FindFailures(
        ComponentKind kind, ComponentCatalog catalog, ConvergenceSetup? setup = null)
    {
        ArgumentNullException.ThrowIfNull(kind);
        ArgumentNullException.ThrowIfNull(catalog);
        var check = new ConvergenceCheck(new ConvergenceSubject(kind, catalog, setup ?? new ConvergenceSetup()));
        foreach (var (variant, values) in check._subject.GetVariants().Index())
        {
            check.CheckVariant(values, isFirst: variant == 0);
        }

        if (!check._isExercised)
        {
            var problem = kind.IsAttack ? "the attack is never attempted" : "no output changes";
            check._failures[ConvergenceFailure.NotExercised] = $"{problem}; pass a setup in which the kind acts";
        }

        return [.. check._failures.Select(failure => new ConvergenceFailure(failure.Key, failure.Value))];
    }

    private static string FormatSeconds(double seconds) => seconds switch
    {
        >= 3600 => FormattableString.Invariant($"{seconds / 3600:G4}h"),
        >= 60 => FormattableString.Invariant($"{seconds / 60:G4}m"),
        _ => FormattableString.Invariant($"{seconds:G4}s"),
    };

    private void CheckVariant(double[] values, bool isFirst)
    {
        var calmGrid = TimeGrid.Uniform(CalmInputs.BlockSeconds, count: 1_000_000);
        var calmScript = new Script(InputShape.Constant, calmGrid.Horizon);
        var component = new ScriptedRun(_subject, values, calmScript, Vec.MaxWidth).Start(calmGrid, seed: 1);
        var block = Math.Max(component.BlockSeconds ?? 0, CalmInputs.BlockSeconds);
        var limits = component.GetTickLimits(block).ToArray();

        // The pulse exercises the most, so it alone is used for the other variants, which keeps the check cheap.
        foreach (var shape in isFirst ? Enum.GetValues<InputShape>() : [InputShape.Pulse])
        {
            var isStressed = shape != InputShape.Constant || _subject.Kind.IsAttack;
            var limit = limits.Where(l => isStressed || !l.AppliesOnlyUnderStress)
                .Select(l => l.LongestTick).Append(_subject.LongestTick).Min();
            foreach (var pair in StepPair.GetAll(block, limit))
            {
                CheckScenario(new Scenario(values, shape, pair), changesStep: isFirst && shape == InputShape.Pulse);
            }
        }
    }

    private void CheckScenario(Scenario scenario, bool changesStep)
    {
        var (fine, coarse, _) = scenario.Steps;
        var pilot = Run(scenario, (coarse, coarse), Vec.MaxWidth);
        _isExercised |= pilot.Any(IsEvidenceOfActivity);
        var paths = pilot.Any(record => record.IsRandom) ? ScreeningPaths : Vec.MaxWidth;
        var reference = Run(scenario, (fine, fine), paths);
        var largeReference = new Lazy<PortRecord[]>(() => Run(scenario, (fine, fine), DecidingPaths));
        (double First, double Second)[] grids = changesStep
            ? [(coarse, coarse), (fine, coarse), (coarse, fine)]
            : [(coarse, coarse)];
        foreach (var steps in grids)
        {
            var records = Run(scenario, steps, paths);
            var largeRecords = new Lazy<PortRecord[]>(() => Run(scenario, steps, DecidingPaths));
            foreach (var (port, record) in records.Index().Where(r => !_failures.ContainsKey(r.Item.Port.Name)))
            {
                var difference = new PortComparison(reference[port], record, coarse, ScreeningErrors).FindDifference();
                if (difference is not null && (record.IsRandom || reference[port].IsRandom))
                {
                    difference = new PortComparison(
                        largeReference.Value[port], largeRecords.Value[port], coarse, DecidingErrors).FindDifference();
                }

                if (difference is not null)
                {
                    _failures[record.Port.Name] = $"{difference} {Describe(scenario, steps)}";
                }
            }
        }
    }

    private bool IsEvidenceOfActivity(PortRecord record) => _subject.Kind.IsAttack
        ? record.Port.Name == WellKnownNames.Ports.Attempted && record.Final.Mean > 0
        : record.Range > 0 || (record.Port.Aggregation == Aggregation.Total && record.GrossTotal > 0);

    private PortRecord[] Run(Scenario scenario, (double First, double Second) steps, int paths)
    {
        var script = new Script(scenario.Shape, scenario.Steps.Horizon);
        var grid = scenario.Steps.CreateGrid(steps.First, steps.Second);
        return new ScriptedRun(_subject, scenario.Values, script, paths).Run(grid, seed: (ulong)paths);
    }

    private string Describe(Scenario scenario, (double First, double Second) steps)
    {
        var other = steps.First == steps.Second
            ? FormatSeconds(steps.First)
            : $"{FormatSeconds(steps.First)} then {FormatSeconds(steps.Second)}";
        return $"at ticks of {FormatSeconds(scenario.Steps.Fine)} and {other}; {scenario.Shape} inputs over "
            + $"{FormatSeconds(scenario.Steps.Horizon)}, {_subject.Describe(scenario.Values)}";
    }

    private sealed record Scenario(double[] Values, InputShape Shape, StepPair Steps);
}
