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
    public string Name => "conditions";

    /// <inheritdoc/>
    public DecisionEvidence? Advance(DecisionState state, ICaseRunner runner)
    {
        var open = state.Frontier.FindAssessed(state.Campaign).Where(cell => cell.IsConditional)
            .Select(cell => cell.Assumptions)
            .FirstOrDefault(check => check is { Holds: false, Condition: null, Inputs: > 0 });
        if (open is null)
        {
            return null;
        }

        var varied = new VariedCase(new ScenarioPlan(state.Campaign), open.StressCase, open.Case!);
        var explained = MeasureInFull(varied, open, runner) with { Condition = FindCondition(varied, open, runner) };
        return state.Evidence with
        {
            AssumptionChecks = [.. state.Evidence.AssumptionChecks.Select(c => c.Cell == open.Cell ? explained : c)],
        };
    }

    /// <summary>Repeats listed values on all paths, because the check stops as soon as a breach is obvious.</summary>
    private static AssumptionCheck MeasureInFull(VariedCase varied, AssumptionCheck check, ICaseRunner runner) =>
        check.ListedValues.Count > 0
        && runner.Run([varied.CreateRequest(check.ListedValues, varied.Stated.Paths)]) is [{ Error: null } result]
        && new LimitSample(varied.Campaign, check.Limit, result) is { Holds: false } sample
            ? check with { Value = sample.Value, BreachShare = sample.BreachShare }
            : check;

    private static PassCondition FindCondition(VariedCase varied, AssumptionCheck check, ICaseRunner runner)
    {
        // Few draws rank the inputs only roughly, and losses need not be monotonic, so the ends are compared directly.
        var ends = ListSuspects(varied, check).ToList();
        var results = runner.Run(ends.ConvertAll(e => varied.CreateRequest(e.Input.Set(e.End), varied.PilotPaths)));
        var pilot = ends.Zip(results).Where(trial => trial.Second.Error is null)
            .Select(trial => (trial.First, new LimitSample(varied.Campaign, check.Limit, trial.Second).Harm));
        var leaders = pilot.OrderByDescending(trial => trial.Harm).Select(trial => trial.First)
            .DefaultIfEmpty(ends[0]).DistinctBy(move => move.Input).Take(2).ToArray();
        for (var count = 1; count <= leaders.Length; count++)
        {
            if (FindBreakEven(varied, check.Limit, leaders[..count], runner) is { } condition)
            {
                return condition;
            }
        }

        return new PassCondition(leaders[0].Input.Range, BreakEven: null);
    }

    /// <summary>Bisects the way to the ends of some ranges. Returns null if the limit holds even there.</summary>
    private static PassCondition? FindBreakEven(VariedCase varied, int limit, Move[] moves, ICaseRunner runner)
    {
        LimitSample? Simulate(double share, int paths)
        {
            var request = varied.CreateRequest(moves.SelectMany(move => move.Input.Set(move.At(share))), paths);
            return runner.Run([request]) is [{ Error: null } result] ? new(varied.Campaign, limit, result) : null;
        }

        bool Breaches(double share) =>
            Simulate(share, varied.PilotPaths) is { IsClearBreach: true }
            || Simulate(share, varied.Stated.Paths) is { Holds: false };
        if (!Breaches(1))
        {
            return null;
        }

        var safe = 0.0;
        var breached = 1.0;
        for (var halving = 0; halving < Halvings && moves.Any(move => move.Input.IsContinuous); halving++)
        {
            var middle = (safe + breached) / 2;
            (safe, breached) = Breaches(middle) ? (safe, middle) : (middle, breached);
        }

        // An integer can round to a value that holds.
        var share = (safe + breached) / 2;
        var conditions = Array.ConvertAll(moves, move =>
            new PassCondition(move.Input.Range, move.At(move.At(share) == move.At(safe) ? breached : share)));
        return conditions[0] with { Partner = conditions.ElementAtOrDefault(1) };
    }

    /// <summary>Returns the ends of the ranges that may cause the breach, the most likely first.</summary>
    private static IEnumerable<Move> ListSuspects(VariedCase varied, AssumptionCheck check)
    {
        Assumption Find(string key) => varied.Assumptions.First(assumption => assumption.Range.Key == key);
        if (check.ListedValues.Count > 0)
        {
            return check.ListedValues.Select(listed => new Move(Find(listed.Key), listed.Value));
        }

        var correlated = check.Drivers
            .Select(d => new Move(Find(d.Input.Key), d.Correlation > 0 ? d.Input.High : d.Input.Low));
        var leading = check.Drivers.Count > 0 ? Find(check.Drivers[0].Input.Key) : varied.Assumptions[0];
        var others = varied.Assumptions.Where(assumption => assumption.IsListed).Prepend(leading)
            .SelectMany(assumption => assumption.Ends.Select(end => new Move(assumption, end)));
        return correlated.Union(others).Where(move => move.End != move.Input.Range.Value);
    }

    /// <summary>The way from the stated value of an input to one end of its range.</summary>
    private sealed record Move(Assumption Input, double End)
    {
        public double At(double share) => Input.IsContinuous ? Input.Interpolate(End, share) : End;
    }
}
