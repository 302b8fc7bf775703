using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Analysis.Assumptions;

/// <summary>
/// The search for the inputs on which each conditional configuration depends, and a break-even value.
/// </summary>
internal sealed class ConditionStep : IDecisionStep
{
    public const string StepName = "conditions";

    /// <summary>The number of halvings, which locate the value within a sixteenth of the way to the end.</summary>
    private const int Halvings = 3;

    /// <summary>The number of times that the check is repeated with further inputs taken as known (assumed).</summary>
    private const int MaxRounds = 4;

    /// <inheritdoc/>
    public string Name => StepName;

    /// <inheritdoc/>
    public DecisionEvidence? Advance(DecisionState state, ICaseRunner runner)
    {
        var assessed = state.Frontier.FindAssessed(state.Campaign).ToList();
        if (assessed.Find(IsUnexplained) is not { Assumptions: { } open } cell)
        {
            return null;
        }

        var varied = new VariedCase(new ScenarioPlan(state.Campaign), open.StressCase, open.Case!);
        var explained = MeasureInFull(varied, open, runner) with { Condition = FindCondition(varied, open, runner) };
        explained = AddLeaders(explained, varied, state, cell, runner);
        if (assessed.FindLast(other => other.Index != cell.Index) is { } compared)
        {
            explained = explained with { Compared = Compare(varied, explained, compared, runner) };
        }

        return state.Evidence with
        {
            AssumptionChecks = [.. state.Evidence.AssumptionChecks.Select(c => c.Cell == open.Cell ? explained : c)],
        };
    }

    private static bool IsUnexplained(EvaluatedCell cell) =>
        cell is { IsConditional: true, BreachesAtPeak: false }
        && cell.Assumptions is { Holds: false, Condition: null, Inputs: > 0 };

    /// <summary>Takes the leading inputs as known and checks again, as a user would do run after run.</summary>
    private static AssumptionCheck AddLeaders(
        AssumptionCheck check, VariedCase varied, DecisionState state, EvaluatedCell cell, ICaseRunner runner)
    {
        AssumedRange?[] conditions = [check.Condition?.Input, check.Condition?.Partner?.Input];
        List<AssumedRange> known = [.. conditions.OfType<AssumedRange>()];
        for (var round = 0; round < MaxRounds; round++)
        {
            var rest = new AssumptionChecker(state, cell, runner) { Known = known }.Run().Figures;
            if (rest is not { Holds: false, Error: null })
            {
                return check with { LeadingInputs = known, LeadersSuffice = rest.Holds };
            }

            known = [.. known, .. ListLeaders(rest, varied)];
        }

        return check with { LeadingInputs = known };
    }

    /// <summary>Returns the listed inputs of a breach, or else the drivers that stand out, and at least one.</summary>
    private static IEnumerable<AssumedRange> ListLeaders(AssumptionCheck check, VariedCase varied)
    {
        var keys = check.ListedValues.Select(listed => listed.Key).ToHashSet();
        var drivers = check.Drivers.Where((driver, rank) => driver.IsSignificant || rank == 0);
        return keys.Count > 0
            ? varied.Assumptions.Select(input => input.Range).Where(range => keys.Contains(range.Key))
            : drivers.Select(driver => driver.Input);
    }

    /// <summary>Repeats the breach in another cell, so that a table can compare both under the same conditions.
    /// </summary>
    private static VariedFigure? Compare(
        VariedCase varied, AssumptionCheck check, EvaluatedCell other, ICaseRunner runner)
    {
        double[] settings = [.. other.Settings, .. varied.Stated.Settings[other.Settings.Length..]];
        var same = new VariedCase(new(varied.Campaign), varied.Name, varied.Stated with { Settings = settings });
        LimitSample? sample;
        if (check.ListedValues.Count > 0)
        {
            var result = runner.Run([same.CreateRequest(check.ListedValues, same.Stated.Paths)])[0];
            sample = result.Error is null ? new LimitSample(varied.Campaign, check.Limit, result) : null;
        }
        else
        {
            var draws = JointDraws.Repeat(same, check.Draws, runner);
            sample = draws.Error is null ? draws.GetSample(check.Limit) : null;
        }

        return sample is null ? null : new VariedFigure(other.Index, sample.Value, sample.Holds);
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
