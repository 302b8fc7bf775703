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
    private readonly ILookup<long, ExcludedAttack> _exclusions = state.Evidence.ExcludedAttacks.ToLookup(e => e.Cell);

    private readonly int[] _attacks =
        [.. state.Campaign.Instances.Index().Where(entry => entry.Item.Kind.IsAttack).Select(entry => entry.Index)];

    /// <summary>
    /// Searches the base case and then, unless that breaks the cell, its most dangerous stress case. A cell that
    /// still passes is also searched in every other case that it must pass.
    /// </summary>
    public DecisionEvidence? Search(EvaluatedCell cell) => SearchBaseCase(cell)
        ?? TryStressTacticsInBaseCase(cell)
        ?? (cell.Verdict == Verdict.Fail ? null : SearchStressCase(cell))
        ?? (cell.MeetsLimits ? SearchRequiredCases(cell) : null);

    /// <summary>Searches every attack in the base case.</summary>
    public DecisionEvidence? SearchBaseCase(EvaluatedCell cell)
    {
        var targets = _attacks.Where(attack => !HasSearchedBaseCase(cell, attack))
            .Select(attack => AttackTarget.InBaseCase(state, _results[cell.Index], attack))
            .Where(target => target.IsActive)
            .ToArray();
        return targets.Length == 0
            ? null
            : RunSearches(targets, isBrief: false, cell.MeetsLimits).Aggregate(_evidence, Add);
    }

    /// <summary>Runs at once the searches in stress cases that <see cref="Search"/> runs in turn.</summary>
    public void PrepareStressCases(EvaluatedCell cell)
    {
        var ranked = _attacks.Where(IsSearchable).SelectMany(attack => GetStressTargets(cell, attack).Index());
        var needed = ranked.Where(entry => entry.Index == 0 || cell.MeetsLimits).ToList();
        LockstepRunner.RunAll(
            needed, runner, (aim, own) => TacticSearch.Run(aim.Item, GetSize(aim.Item, isBrief: aim.Index > 0), own));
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
        var transfers = state.Frontier.Cells.Where(other => other.MeetsLimits)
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
            where IsSearchable(attack) && !HasSearchedBaseCase(cell, attack)
            let transfer = TacticTransfer.CreateLongest(AttackTarget.InBaseCase(state, _results[cell.Index], attack))
            where transfer.Target.IsActive && !cell.AttackCases.Any(transfer.HasResult)
            select transfer;
        return missing.ToArray() is { Length: > 0 } transfers ? AddTransfers(_evidence, transfers) : null;
    }

    /// <summary>Searches the next case of a cell from which an attack was excluded, if it has had no search.</summary>
    public DecisionEvidence? SearchExcludedCase(EvaluatedCell cell) =>
        GetUnsearchedExclusions(cell).FirstOrDefault() is { } target
            ? AddSearch(_evidence, target, isBrief: target.StressCase is not null)
            : null;

    /// <summary>
    /// Tries the tactics that searches found, and the most persistent one, in every case of the cells from which an
    /// attack was excluded and that has had no search.
    /// </summary>
    public DecisionEvidence? TryTacticsInExcludedCases(IEnumerable<EvaluatedCell> cells)
    {
        var found = GetFoundTactics().DistinctBy(tactic => (tactic.Attack, string.Join(' ', tactic.Positions)))
            .ToLookup(tactic => tactic.Attack, tactic => tactic.Positions);
        IEnumerable<TacticTransfer> GetCandidates(AttackTarget target)
        {
            var longest = TacticTransfer.CreateLongest(target);
            return found[target.Attack.Name].Where(positions => !positions.SequenceEqual(longest.Positions))
                .Select(positions => new TacticTransfer(target, positions))
                .Append(longest);
        }

        var missing = cells.SelectMany(cell => GetUnsearchedExclusions(cell).SelectMany(GetCandidates)
            .Where(transfer => !cell.AttackCases.Any(transfer.HasResult)));
        return missing.ToArray() is { Length: > 0 } transfers ? AddTransfers(_evidence, transfers) : null;
    }

    private IEnumerable<AttackTarget> GetUnsearchedExclusions(EvaluatedCell cell) =>
        from entry in _exclusions[cell.Index].DistinctBy(entry => (entry.Attack, entry.StressCase))
        let attack = FindAttack(entry.Attack)
        where GetSearches(cell, attack).All(search => search.StressCase != entry.StressCase)
        from target in GetTargets(cell, attack, entry.StressCase)
        select target;

    /// <summary>Returns the attack in one case, or nothing if that is a stress case which has already failed.</summary>
    private IEnumerable<AttackTarget> GetTargets(EvaluatedCell cell, int attack, string? stressCase) =>
        stressCase is null
            ? [AttackTarget.InBaseCase(state, _results[cell.Index], attack)]
            : GetStressTargets(cell, attack).Where(target => target.StressCase == stressCase);

    /// <summary>Tries the tactics that a stress case of the cell did not pass in its base case as well.</summary>
    /// <remarks>A tactic that barely pays is easily missed in the base case, and easily found under stress.</remarks>
    private DecisionEvidence? TryStressTacticsInBaseCase(EvaluatedCell cell)
    {
        if (cell.AttackVerdict == Verdict.Fail || cell.Limits.Any(limit => limit.Verdict == Verdict.Fail))
        {
            return null;
        }

        var missing =
            from tactic in cell.AttackCases
            where tactic is { StressCase: not null, Verdict: not Verdict.Pass, Error: null }
            let target = AttackTarget.InBaseCase(state, _results[cell.Index], FindAttack(tactic.Attack))
            select new TacticTransfer(target, tactic.Positions);
        if (missing.FirstOrDefault(t => t.Target.IsActive && !cell.AttackCases.Any(t.HasResult)) is not { } transfer)
        {
            return null;
        }

        var result = TacticTransfer.Run([transfer], runner)[0] with { Origin = AttackCaseOrigin.Search };
        return _evidence with { AttackCases = [.. _evidence.AttackCases, result] };
    }

    private DecisionEvidence? SearchStressCase(EvaluatedCell cell)
    {
        foreach (var attack in _attacks.Where(IsSearchable))
        {
            var isSearched = GetSearches(cell, attack).Any(search => search.StressCase is not null);
            var targets = isSearched ? [] : GetStressTargets(cell, attack).ToList();
            if (targets.Count == 0)
            {
                continue;
            }

            var evidence = AddSearch(_evidence, targets[0]);
            var deciding = evidence.AttackCases.Skip(_evidence.AttackCases.Count).Where(result => result.Error is null);
            TacticTransfer[] transfers =
                [.. deciding.SelectMany(tactic => targets.Skip(1).SelectMany(target => CarryOver(tactic, target)))];
            var found = TacticTransfer.Run(transfers, runner).Select(r => r with { Origin = AttackCaseOrigin.Search });
            return evidence with { AttackCases = [.. evidence.AttackCases, .. found] };
        }

        return null;
    }

    private CaseProbe Probe(EvaluatedCell cell, List<AttackTarget> targets)
    {
        var promising = GetSearches(cell, targets[0].AttackIndex).Select(search => search.MostPromising);
        return new CaseProbe(targets, [.. promising.OfType<IReadOnlyList<TacticPosition>>().Take(2)], runner);
    }

    /// <summary>Searches the stress cases that have had no search, until one of them does not pass.</summary>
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
        foreach (var outcome in RunSearchesInWaves([.. targets]))
        {
            evidence = Add(evidence ?? _evidence, outcome);
            if (evidence.TacticSearches[^1].Best is { Verdict: not Verdict.Pass })
            {
                return evidence;
            }
        }

        return evidence is null
            ? null
            : _attacks.Where(IsSearchable).Aggregate(evidence, (sum, attack) => SearchWorstLevels(sum, cell, attack));
    }

    /// <summary>Searches the combined worst case again if the attacker prefers other levels than the sweep's.</summary>
    private DecisionEvidence SearchWorstLevels(DecisionEvidence evidence, EvaluatedCell cell, int attack)
    {
        var name = state.Campaign.StressCases.All.FirstOrDefault(stressCase => stressCase.Settings is null)?.Name;
        var targets = GetStressTargets(cell, attack).ToList();
        if (targets.Find(target => target.StressCase == name) is not { } combined)
        {
            return evidence;
        }

        // One uncertainty changes at a time, because two changes that each help the attacker may not do so together.
        var closest = combined;
        var probePaths = 0L;
        for (var round = 0; round < state.Campaign.StressCases.Axes.Count; round++)
        {
            var neighbours = closest.GetNeighbours().Where(target => target.Space.Error is null).ToList();
            var probe = Probe(cell, [closest, .. neighbours]);
            probePaths += probe.PathsSimulated;
            if (probe.FindCloser(closest, neighbours) is not { } closer)
            {
                break;
            }

            closest = closer;
        }

        if (targets.Exists(target => target.Settings.SequenceEqual(closest.Settings)))
        {
            return evidence;
        }

        var worst = closest with { StressCase = name, SweptLimits = combined.SweptLimits };
        return AddSearch(evidence, worst, isBrief: true, probePaths);
    }

    /// <summary>Returns the tactics to try in another stress case after a search in the most dangerous.</summary>
    /// <remarks>
    /// A search that broke nothing may have had nothing to aim for, so the most persistent tactic is tried as well.
    /// </remarks>
    private static IEnumerable<TacticTransfer> CarryOver(AttackCaseResult tactic, AttackTarget to) =>
        tactic.Verdict == Verdict.Pass
            ? [new(to, tactic.Positions), TacticTransfer.CreateLongest(to)]
            : [new(to, tactic.Positions)];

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
        foreach (var tactic in tactics.Where(tactic => cell.MeetsLimits && tactic.Cell != cell.Index))
        {
            var attack = FindAttack(tactic.Attack);
            var isSuperseded = tactic is { Verdict: Verdict.Pass } && HasSearchedBaseCase(cell, attack);
            if (isSuperseded || known.Exists(result => TacticTransfer.Matches(result, tactic)))
            {
                continue;
            }

            known.Add(tactic);
            if (GetTargets(cell, attack, tactic.StressCase).FirstOrDefault() is { IsActive: true } target)
            {
                transfers.Add(new TacticTransfer(target, tactic.Positions));
            }
        }

        var inBaseCase = transfers.FindAll(transfer => transfer.Target.StressCase is null);
        return inBaseCase.Count > 0 ? inBaseCase : transfers;
    }

    private int FindAttack(string name) => Array.Find(_attacks, index => state.Campaign.Instances[index].Name == name);

    private bool IsSearchable(int attack) =>
        state.Campaign.Instances[attack].Kind.Tactics.Count > state.Campaign.Instances[attack].PinnedTactics.Count;

    private IEnumerable<TacticSearchResult> GetSearches(EvaluatedCell cell, int attack) => _evidence.TacticSearches
        .Where(search => search.Cell == cell.Index && search.Attack == state.Campaign.Instances[attack].Name);

    private bool HasSearchedBaseCase(EvaluatedCell cell, int attack) =>
        GetSearches(cell, attack).Any(search => search.StressCase is null);

    private DecisionEvidence AddSearch(
        DecisionEvidence evidence, AttackTarget target, bool isBrief = false, long probePaths = 0)
    {
        var (summary, deciding) = RunSearches([target], isBrief)[0];
        return Add(evidence, new(summary with { PathsSimulated = summary.PathsSimulated + probePaths }, deciding));
    }

    /// <summary>Runs brief searches on demand. The waves grow, so stopping early wastes little work.</summary>
    private IEnumerable<TacticOutcome> RunSearchesInWaves(AttackTarget[] targets)
    {
        const int MaxWave = 32;

        for (var done = 0; done < targets.Length;)
        {
            AttackTarget[] wave = [.. targets.Skip(done).Take(Math.Min(done + 2, MaxWave))];
            done += wave.Length;
            foreach (var outcome in RunSearches(wave, isBrief: true))
            {
                yield return outcome;
            }
        }
    }

    private List<TacticOutcome> RunSearches(AttackTarget[] targets, bool isBrief, bool mayPass = true) =>
        LockstepRunner.RunAll(targets, runner, (t, own) => TacticSearch.Run(t, GetSize(t, isBrief, mayPass), own));

    private SearchSize GetSize(AttackTarget target, bool isBrief, bool mayPass = true) => isBrief
        ? TacticBudget.GetBriefSize(target, _results[target.Cell].Paths)
        : new TacticBudget(state).GetSize(target, _results[target.Cell].Paths, mayPass);

    private static DecisionEvidence Add(DecisionEvidence evidence, TacticOutcome outcome)
    {
        var (summary, deciding) = outcome;
        return evidence with
        {
            TacticSearches = [.. evidence.TacticSearches, summary],
            AttackCases = deciding is null ? evidence.AttackCases : [.. evidence.AttackCases, deciding],
        };
    }

    private DecisionEvidence AddTransfers(DecisionEvidence evidence, IReadOnlyList<TacticTransfer> transfers) =>
        evidence with { AttackCases = [.. evidence.AttackCases, .. TacticTransfer.Run(transfers, runner)] };
}
