using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Cases;

namespace ScenarioGrid.Analysis.Tactics;

/// <summary>A comparison of the cases of one cell by how close an attack is to paying in them.</summary>
/// <remarks>
/// The sweep cannot make this comparison, because it runs only the tactic in the file, and an attacker who expects a
/// loss does nothing in any case. A few tactics therefore run on common paths, also with the gate off.
/// </remarks>
internal sealed class CaseProbe
{
    /// <summary>The relative difference below which an attack is equally close in two cases (assumed).</summary>
    private const double Tolerance = 0.05;

    private readonly ILookup<string?, TacticTrial> _trials;

    /// <summary>Runs the tactics in every case.</summary>
    /// <param name="targets">One attack against one cell, in cases with distinct names.</param>
    /// <param name="promising">The most promising tactics of earlier searches against the cell.</param>
    /// <param name="cases">The executor of cases.</param>
    public CaseProbe(
        IEnumerable<AttackTarget> targets, IReadOnlyList<IReadOnlyList<TacticPosition>> promising, ICaseRunner cases)
    {
        var runner = new TrialRunner(cases);
        var requests =
            from target in targets
            from tactic in GetTactics(target.Space, promising)
            select new TrialRequest(target, tactic, SearchSize.MinPaths, TrialStage.CaseComparison);
        _trials = runner.Run(requests).OfType<TacticTrial>()
            .Where(trial => trial is { HasError: false, IsAttempted: true })
            .ToLookup(trial => trial.Target.StressCase);
        PathsSimulated = runner.PathsSimulated;
    }

    private enum Outcome
    {
        NotAttempted,
        Harmless,
        HarmAtALoss,
        HarmThatPays,
    }

    /// <summary>The number of paths that the comparison simulated.</summary>
    public long PathsSimulated { get; }

    /// <summary>Returns the closest case if the attack is harmful there and clearly closer than in a target.</summary>
    public AttackTarget? FindCloser(AttackTarget target, IReadOnlyList<AttackTarget> others)
    {
        var (outcome, score) = GetCloseness(target);
        var threshold = (outcome, score + Tolerance * Math.Abs(score));
        return others.Where(other => GetCloseness(other).Outcome > Outcome.Harmless)
            .Where(other => GetCloseness(other).CompareTo(threshold) > 0)
            .MaxBy(GetCloseness);
    }

    private static IEnumerable<Tactic> GetTactics(
        TacticSpace space, IEnumerable<IReadOnlyList<TacticPosition>> promising) =>
        promising.Select(space.Import).SelectMany(TacticConfirmation.WithBothGates)
            .Append(TacticDesign.GetLongest(space) with { IsGated = false })
            .Append(space.Written with { IsGated = false });

    /// <summary>Scores the harm of a tactic that pays, its griefing factor otherwise, or else its profit.</summary>
    private static (Outcome Outcome, double Score) Score(TacticTrial trial) => trial switch
    {
        { VictimLoss: <= 0, Profit.Value: <= 0 } => (Outcome.Harmless, trial.Profit.Value),
        { Pays: true } => (Outcome.HarmThatPays, Math.Max(trial.VictimLoss, trial.Profit.Value)),
        _ => (Outcome.HarmAtALoss, trial.VictimLoss / -trial.Profit.Value),
    };

    private (Outcome Outcome, double Score) GetCloseness(AttackTarget target) =>
        _trials[target.StressCase].Select(Score).DefaultIfEmpty().Max();
}
