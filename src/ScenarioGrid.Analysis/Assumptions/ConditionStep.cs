using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Analysis.Assumptions;

/// <summary>The search for the leading input of each conditional configuration, and its break-even value.</summary>
internal sealed class ConditionStep : IDecisionStep
{
    /// <summary>The number of halvings, which locate the value within a sixteenth of the way to the end.</summary>
    private const int Halvings = 3;

    /// <inheritdoc/>
    public DecisionEvidence? Advance(DecisionState state, ICaseRunner runner)
    {
        var open = state.Frontier.FindAssessed(state.Campaign).Where(cell => cell.IsConditional)
            .Select(cell => cell.Assumptions).FirstOrDefault(check => check is { Condition: null, Inputs: > 0 });
        if (open is null)
        {
            return null;
        }

        var varied = new VariedCase(new ScenarioPlan(state.Campaign), open.StressCase, open.Case!);
        var explained = open with { Condition = FindCondition(varied, open, runner) };
        return state.Evidence with
        {
            AssumptionChecks = [.. state.Evidence.AssumptionChecks.Select(c => c.Cell == open.Cell ? explained : c)],
        };
    }

    private static PassCondition FindCondition(VariedCase varied, AssumptionCheck check, ICaseRunner runner)
    {
        // Few draws rank the inputs only roughly, and losses need not be monotonic, so the ends are compared directly.
        var ends = ListSuspects(varied, check).ToList();
        var results = runner.Run(ends.ConvertAll(e => varied.CreateRequest(e.Input.Set(e.End), varied.PilotPaths)));
        var pilot = ends.Zip(results).Where(trial => trial.Second.Error is null)
            .Select(trial => (trial.First, new LimitSample(varied.Campaign, check.Limit, trial.Second).Harm));
        var (leader, end) = pilot.OrderByDescending(trial => trial.Harm).Select(t => t.First).FirstOrDefault(ends[0]);

        LimitSample? Simulate(double value, int paths) =>
            runner.Run([varied.CreateRequest(leader.Set(value), paths)])[0] is { Error: null } result
                ? new LimitSample(varied.Campaign, check.Limit, result)
                : null;
        bool Breaches(double value) =>
            (Simulate(value, varied.PilotPaths) is { Holds: false } first && first.IsClear(designEffect: 1))
            || Simulate(value, varied.Stated.Paths) is { Holds: false };
        if (!Breaches(end))
        {
            return new PassCondition(leader.Range, BreakEven: null);
        }

        if (!leader.IsContinuous)
        {
            return new PassCondition(leader.Range, end);
        }

        var safe = 0.0;
        var breached = 1.0;
        for (var halving = 0; halving < Halvings; halving++)
        {
            var middle = (safe + breached) / 2;
            (safe, breached) = Breaches(leader.Interpolate(end, middle)) ? (safe, middle) : (middle, breached);
        }

        // An integer can round to a value that holds.
        var breakEven = leader.Interpolate(end, (safe + breached) / 2);
        var isSafe = breakEven == leader.Interpolate(end, safe);
        return new PassCondition(leader.Range, isSafe ? leader.Interpolate(end, breached) : breakEven);
    }

    /// <summary>Returns the ends of the ranges that may cause the breach, the most likely first.</summary>
    private static IEnumerable<(Assumption Input, double End)> ListSuspects(VariedCase varied, AssumptionCheck check)
    {
        Assumption Find(string key) => varied.Assumptions.First(assumption => assumption.Range.Key == key);
        if (check.ListedValues.Count > 0)
        {
            return check.ListedValues.Select(listed => (Find(listed.Key), listed.Value));
        }

        var correlated = check.Drivers
            .Select(driver => (Find(driver.Input.Key), driver.Correlation > 0 ? driver.Input.High : driver.Input.Low));
        var leading = check.Drivers.Count > 0 ? Find(check.Drivers[0].Input.Key) : varied.Assumptions[0];
        var others = varied.Assumptions.Where(assumption => assumption.IsListed).Prepend(leading)
            .SelectMany(assumption => assumption.Ends.Select(end => (Input: assumption, End: end)));
        return correlated.Union<(Assumption Input, double End)>(others).Where(e => e.End != e.Input.Range.Value);
    }
}
