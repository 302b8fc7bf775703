using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Tactics;

/// <summary>A request to simulate a tactic.</summary>
/// <param name="Target">The attack, configuration and case.</param>
/// <param name="Tactic">The tactic.</param>
/// <param name="Paths">The number of paths.</param>
/// <param name="Stage">The stage of the search, which determines the random numbers.</param>
internal sealed record TrialRequest(AttackTarget Target, Tactic Tactic, int Paths, TrialStage Stage)
{
    /// <summary>The test of which the trial is a later stage, or null.</summary>
    public SequentialTest? Retest { get; init; }
}

/// <summary>The purpose of a trial.</summary>
internal enum TrialStage
{
    /// <summary>The comparison of tactics on a few common paths.</summary>
    Search,

    /// <summary>The comparison of stress cases on the same few paths. They need a common time grid.</summary>
    CaseComparison,

    /// <summary>The estimate on fresh paths.</summary>
    Confirmation,
}

/// <summary>Simulates tactics in batches and counts the paths. Equal requests are simulated once.</summary>
internal sealed class TrialRunner(ICaseRunner runner)
{
    private readonly Dictionary<string, TacticTrial> _trials = new(StringComparer.Ordinal);

    /// <summary>The number of paths simulated so far.</summary>
    public long PathsSimulated { get; private set; }

    /// <summary>Returns the trial of each request, or null where the attack's rules forbid the tactic.</summary>
    public IReadOnlyList<TacticTrial?> Run(IEnumerable<TrialRequest> requests)
    {
        var cases = requests.Select(Prepare).ToArray();
        var missing = cases.OfType<PreparedTrial>()
            .DistinctBy(trial => trial.Key)
            .Where(trial => !_trials.ContainsKey(trial.Key))
            .ToArray();
        var results = missing.Length == 0 ? [] : runner.Run([.. missing.Select(trial => trial.Case)]);
        foreach (var (trial, result) in missing.Zip(results))
        {
            _trials.Add(trial.Key, new TacticTrial(trial.Request.Target, trial.Request.Tactic, trial.Case, result));
            PathsSimulated += trial.Case.Paths;
        }

        return [.. cases.Select(trial => trial is null ? null : _trials[trial.Key])];
    }

    /// <summary>Lets idle workers start trials that may follow. Returns null if there are none.</summary>
    public Guess? Anticipate(Chance chance, IEnumerable<TrialRequest> requests) => runner.CreateGuess()?.Start(
        chance,
        requests.Select(Prepare).OfType<PreparedTrial>().Where(trial => !_trials.ContainsKey(trial.Key))
            .DistinctBy(trial => trial.Key).Select(trial => trial.Case));

    /// <summary>Returns the outcome on the paths of the search if the attack does not take place.</summary>
    public TacticTrial RunWithoutAttack(AttackTarget target, int paths) => RunWithoutAttack(
        target,
        new CaseRequest(target.Settings, paths)
        {
            SeedOffset = target.SeedOffset,
            HasOwnTimeGrid = true,
        });

    /// <summary>Returns the outcome on the paths of the sweep if the attack does not take place.</summary>
    public TacticTrial RepeatSweepWithoutAttack(AttackTarget target) =>
        RunWithoutAttack(target, new CaseRequest(target.Settings, target.Paths));

    private TacticTrial RunWithoutAttack(AttackTarget target, CaseRequest withAttack)
    {
        var request = withAttack with { Overrides = [new InputOverride(target.Attack.Name, "severity", 0)] };
        PathsSimulated += request.Paths;
        return new TacticTrial(target, target.Space.Written, request, runner.Run([request])[0]);
    }

    private static PreparedTrial? Prepare(TrialRequest request)
    {
        var target = request.Target;
        if (target.Space.GetOverrides(request.Tactic) is not { } overrides)
        {
            return null;
        }

        var hasFreshPaths = request.Stage == TrialStage.Confirmation;
        var seedOffset = hasFreshPaths ? unchecked(target.SeedOffset + 1) : target.SeedOffset;

        // A reported trial keeps the grid of the whole sweep, so that a command line can replay it.
        var hasOwnGrid = request.Stage == TrialStage.Search;
        var values = string.Join(' ', overrides.Select(input => BitConverter.DoubleToInt64Bits(input.Value)));
        var key = string.Join(
            '|', target.Cell, target.AttackIndex, target.StressCase, request.Paths, seedOffset, hasOwnGrid, values);
        key += request.Retest is { } retest ? $"|{string.Join(' ', retest.Limits)}" : "";
        return new PreparedTrial(request, key, new CaseRequest(target.Settings, request.Paths)
        {
            Retest = request.Retest,
            Overrides = overrides,
            SeedOffset = seedOffset,
            HasOwnTimeGrid = hasOwnGrid,
        });
    }

    private sealed record PreparedTrial(TrialRequest Request, string Key, CaseRequest Case);
}
