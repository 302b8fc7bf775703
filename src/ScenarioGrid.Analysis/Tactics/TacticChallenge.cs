using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Tactics;

/// <summary>
/// The ways in which attackers challenge a cell. Each returns larger evidence, or null if it is done.
/// </summary>
internal sealed class TacticChallenge(DecisionState state, ICaseRunner runner)
{
    private readonly DecisionEvidence _evidence = state.Evidence;
    private readonly Dictionary<long, CellResult> _results = state.Results.ToDictionary(result => result.Cell);

    private readonly int[] _attacks =
        [.. state.Campaign.Instances.Index().Where(entry => entry.Item.Kind.IsAttack).Select(entry => entry.Index)];

    /// <summary>
    /// Searches the base case and then, unless that breaks the cell, its most severe stress case. A cell that still
    /// passes is also searched in every other case that it must pass.
    /// </summary>
    public DecisionEvidence? Search(EvaluatedCell cell) => SearchBaseCase(cell)
        ?? (cell.Verdict == Verdict.Fail ? null : SearchStressCase(cell))
        ?? (cell.Passes && state.Campaign.StressCases.IsUserDefined ? SearchRequiredCases(cell) : null);

    /// <summary>Searches every attack in the base case.</summary>
    public DecisionEvidence? SearchBaseCase(EvaluatedCell cell)
    {
        var targets = _attacks.Where(attack => !HasSearched(cell, attack, inStressCase: false))
            .Select(attack => AttackTarget.InBaseCase(state, _results[cell.Index], attack))
            .Where(target => target.IsActive)
            .ToArray();
        return targets.Length == 0 ? null : targets.Aggregate(_evidence, (sum, target) => AddSearch(sum, target));
    }

    /// <summary>Tries the tactics that broke other configurations, or left them undecided, against a cell.</summary>
    /// <remarks>
    /// The passing cells with the nearest primary objective are likely to be chosen next, so some are included. Their
    /// number grows with that of the cells tried, which keeps the number of batches small in a large sweep.
    /// </remarks>
    public DecisionEvidence? TryBreakingTactics(EvaluatedCell cell)
    {
        var tactics = GetBreakingTactics();
        if (GetTransfers(cell, tactics).Count == 0)
        {
            return null;
        }

        const int CellsTriedPerExtraCell = 8;
        var extraCells = _evidence.AttackCases.DistinctBy(result => result.Cell).Count() / CellsTriedPerExtraCell;
        double GetDistance(EvaluatedCell other) =>
            Math.Abs(other.Objectives.FirstOrDefault().Value - cell.Objectives.FirstOrDefault().Value);
        var transfers = state.Frontier.Cells.Where(other => other.Passes)
            .OrderBy(other => other.Index != cell.Index)
            .ThenBy(GetDistance)
            .Select(other => GetTransfers(other, tactics))
            .Where(missing => missing.Count > 0)
            .Take(1 + extraCells);
        return AddTransfers(_evidence, [.. transfers.SelectMany(missing => missing)]);
    }

    /// <summary>
    /// Tries the tactics that broke other configurations, and the best ones that did not in the base case. An attack
    /// that costs too much against one configuration may pay against another.
    /// </summary>
    public DecisionEvidence? TryAllTactics(IReadOnlyList<EvaluatedCell> cells)
    {
        var griefing = _evidence.TacticSearches.Select(search => search.CheapestGriefing).OfType<AttackCaseResult>();
        AttackCaseResult[] tactics =
            [.. GetFoundTactics().Concat(griefing).Where(t => t.Verdict != Verdict.Pass || t.StressCase is null)];
        TacticTransfer[] transfers =
            [.. cells.DistinctBy(c => c.Index).SelectMany(cell => GetTransfers(cell, tactics))];
        return transfers.Length == 0 ? null : AddTransfers(_evidence, transfers);
    }

    /// <summary>Tries the most persistent tactic against the cells that have had no search.</summary>
    /// <remarks>A search against a safe configuration has nothing to aim for, so its result may harm no cell.</remarks>
    public DecisionEvidence? TryLongestTactics(IReadOnlyList<EvaluatedCell> cells)
    {
        var missing =
            from cell in cells
            from attack in _attacks
            where IsSearchable(attack) && !HasSearched(cell, attack, inStressCase: false)
            let transfer = TacticTransfer.CreateLongest(AttackTarget.InBaseCase(state, _results[cell.Index], attack))
            where transfer.Target.IsActive && !cell.AttackCases.Any(transfer.HasResult)
            select transfer;
        return missing.ToArray() is { Length: > 0 } transfers ? AddTransfers(_evidence, transfers) : null;
    }

    private DecisionEvidence? SearchStressCase(EvaluatedCell cell)
    {
        foreach (var attack in _attacks.Where(a => IsSearchable(a) && !HasSearched(cell, a, inStressCase: true)))
        {
            var targets = GetStressTargets(cell, attack);
            if (targets.FirstOrDefault() is not { } mostSevere)
            {
                continue;
            }

            var evidence = AddSearch(_evidence, mostSevere);
            var deciding = evidence.AttackCases.Skip(_evidence.AttackCases.Count).Where(result => result.Error is null);
            TacticTransfer[] others =
                [.. deciding.SelectMany(tactic => targets.Skip(1).SelectMany(t => CarryOver(tactic, mostSevere, t)))];
            var found = TacticTransfer.Run(others, runner).Select(r => r with { Origin = AttackCaseOrigin.Search });
            return evidence with { AttackCases = [.. evidence.AttackCases, .. found] };
        }

        return null;
    }

    /// <summary>Searches the user-defined cases that have had no search, until one of them does not pass.</summary>
    /// <remarks>
    /// The sweep cannot show which case is the most severe if the tactic in the file is harmless in all of them. A
    /// case that changes more uncertainties need not be worse either, because a listed value may favour the defender.
    /// </remarks>
    private DecisionEvidence? SearchRequiredCases(EvaluatedCell cell)
    {
        var searched = _evidence.TacticSearches.Where(search => search.Cell == cell.Index)
            .Select(search => (search.Attack, search.StressCase))
            .ToHashSet();
        var targets = _attacks.Where(IsSearchable).SelectMany(attack => GetStressTargets(cell, attack))
            .Where(target => !searched.Contains((target.Attack.Name, target.StressCase)));
        DecisionEvidence? evidence = null;
        foreach (var target in targets)
        {
            evidence = AddSearch(evidence ?? _evidence, target, isBrief: true);
            if (evidence.TacticSearches[^1].Best is { Verdict: not Verdict.Pass })
            {
                break;
            }
        }

        return evidence;
    }

    /// <summary>Returns the tactics to try in another stress case after a search in the most severe one.</summary>
    /// <remarks>
    /// A default case needs none if the cell survived a case that worsens all the same uncertainties. Otherwise the
    /// search may have had nothing to aim for, so the most persistent tactic is tried as well.
    /// </remarks>
    private static IEnumerable<TacticTransfer> CarryOver(AttackCaseResult tactic, AttackTarget from, AttackTarget to)
    {
        if (tactic.Verdict != Verdict.Pass)
        {
            return [new(to, tactic.Positions)];
        }

        if (!to.IsRequired && !to.ChangedUncertainties.Except(from.ChangedUncertainties).Any())
        {
            return [];
        }

        return [new(to, tactic.Positions), TacticTransfer.CreateLongest(to)];
    }

    private IEnumerable<AttackTarget> GetStressTargets(EvaluatedCell cell, int attack) =>
        AttackTarget.InStressCases(state, _results[cell.Index], attack).Where(target =>
            AttackConstraints.FindWorst(cell.AttackCases, target.StressCase)?.Verdict != Verdict.Fail);

    /// <summary>Returns each tactic that any cell did not pass, once.</summary>
    private List<AttackCaseResult> GetBreakingTactics()
    {
        var tactics = new List<AttackCaseResult>();
        foreach (var result in _evidence.AttackCases.Where(r => r is { Verdict: not Verdict.Pass, Criteria: not [] }))
        {
            if (!tactics.Exists(tactic => TacticTransfer.Matches(result, tactic)))
            {
                tactics.Add(result);
            }
        }

        return tactics;
    }

    private IEnumerable<AttackCaseResult> GetFoundTactics() =>
        _evidence.AttackCases.Where(result => result is { Origin: AttackCaseOrigin.Search, Error: null });

    /// <summary>
    /// Returns the tactics that a passing cell has not faced: first those of the base case, then the rest.
    /// </summary>
    private List<TacticTransfer> GetTransfers(EvaluatedCell cell, IEnumerable<AttackCaseResult> tactics)
    {
        var transfers = new List<TacticTransfer>();
        var known = cell.AttackCases.ToList();
        foreach (var tactic in tactics.Where(tactic => cell.Passes && tactic.Cell != cell.Index))
        {
            var attack = Array.Find(_attacks, index => state.Campaign.Instances[index].Name == tactic.Attack);
            var isSuperseded = tactic is { Verdict: Verdict.Pass } && HasSearched(cell, attack, inStressCase: false);
            if (isSuperseded || known.Exists(result => TacticTransfer.Matches(result, tactic)))
            {
                continue;
            }

            known.Add(tactic);
            var target = tactic.StressCase is null
                ? AttackTarget.InBaseCase(state, _results[cell.Index], attack)
                : GetStressTargets(cell, attack).FirstOrDefault(other => other.StressCase == tactic.StressCase);
            if (target is { IsActive: true })
            {
                transfers.Add(new TacticTransfer(target, tactic.Positions));
            }
        }

        var inBaseCase = transfers.FindAll(transfer => transfer.Target.StressCase is null);
        return inBaseCase.Count > 0 ? inBaseCase : transfers;
    }

    private bool IsSearchable(int attack) =>
        state.Campaign.Instances[attack].Kind.Tactics.Count > state.Campaign.Instances[attack].PinnedTactics.Count;

    private bool HasSearched(EvaluatedCell cell, int attack, bool inStressCase) =>
        _evidence.TacticSearches.Any(search => search.Cell == cell.Index
            && search.Attack == state.Campaign.Instances[attack].Name
            && (search.StressCase is not null) == inStressCase);

    private DecisionEvidence AddSearch(DecisionEvidence evidence, AttackTarget target, bool isBrief = false)
    {
        var paths = _results[target.Cell].Paths;
        var size = isBrief ? TacticBudget.GetBriefSize(target, paths) : new TacticBudget(state).GetSize(target, paths);
        var (summary, deciding) = TacticSearch.Run(target, size, runner);
        return evidence with
        {
            TacticSearches = [.. evidence.TacticSearches, summary],
            AttackCases = deciding is null ? evidence.AttackCases : [.. evidence.AttackCases, deciding],
        };
    }

    private DecisionEvidence AddTransfers(DecisionEvidence evidence, IReadOnlyList<TacticTransfer> transfers) =>
        evidence with { AttackCases = [.. evidence.AttackCases, .. TacticTransfer.Run(transfers, runner)] };
}
