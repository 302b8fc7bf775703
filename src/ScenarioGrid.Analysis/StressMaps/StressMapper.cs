using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Engine.WhatIfs;

namespace ScenarioGrid.Analysis.StressMaps;

/// <summary>The computation of a <see cref="StressMap"/>, for a finished run or for a what-if.</summary>
/// <remarks>A campaign has no map if all its limits are exact, or if its horizon cuts off a shock.</remarks>
public static class StressMapper
{
    /// <summary>Returns true if a run needs a map: it judges a proposal or its only configuration in a price shock.
    /// </summary>
    /// <remarks>Other runs compare configurations, and get a map only on request.</remarks>
    public static bool IsDefaultFor(Campaign campaign)
    {
        var cells = new CellGrid(campaign.Sweep, campaign.Seed);
        if (campaign.Proposal is null && cells.Count > 1)
        {
            return false;
        }

        var inputs = new ScenarioInputs(campaign, cells.Settings(campaign.Proposal ?? 0));
        return campaign.Shocks.Any(shock => shock.MovesPrice && inputs.GetSeverity(shock.Name) > 0);
    }

    /// <summary>Maps the reported configuration of a decision. Returns null if it can have no map.</summary>
    public static StressMap? Compute(DecisionState state, ICaseRunner runner) =>
        state.Frontier.FindReported(state.Campaign.Current) is { } cell ? Compute(state, cell, runner) : null;

    /// <summary>Maps a configuration of a decision. Returns null if it can have no map.</summary>
    internal static StressMap? Compute(DecisionState state, EvaluatedCell cell, ICaseRunner runner)
    {
        // The runner blocks, so the task is complete.
        runner.BeginStep(WorkMeter.Map);
        return ComputeAsync(state.Campaign, cell, state.GetResult(cell.Index), runner).GetAwaiter().GetResult();
    }

    /// <summary>Maps a configuration of a finished run, with the random numbers of its sweep.</summary>
    /// <returns>The map, or null. A scenario that hides a loss has none, because its squares would hide it too.
    /// </returns>
    internal static async Task<StressMap?> ComputeAsync(
        Campaign campaign, EvaluatedCell cell, CellResult result, ICaseRunner runner)
    {
        if (!CanMap(campaign) || !cell.IsTested)
        {
            return null;
        }

        var simulated = LimitResult.List(campaign, cell, result).Where(r => !campaign.Limits[r.Limit].IsExact);
        var limit = LimitResult.FindTightest(campaign, simulated)!.Limit;
        var stated = CreateRequest(campaign, cell, limit);
        var horizon = stated.Continuation?.Horizon ?? campaign.Grid.Horizon;
        if (CutsOffShock(campaign, cell.Settings, horizon))
        {
            return null;
        }

        Task<Estimate[][]> SimulateAsync(IReadOnlyList<MapChange[]> cases, int paths)
        {
            var results = runner.Run([.. cases.Select(changes => Change(stated with { Paths = paths }, changes))]);
            return Task.FromResult(results.Select(square => GetLimits(campaign, square)).ToArray());
        }

        var isAsSwept = stated is { Overrides.Count: 0, Continuation: null } && !cell.IsStopped;
        var wired = new ScenarioPlan(campaign).WiringVariants.ResolveCampaign(campaign, cell.Settings);
        var hasPeaks = campaign.Limits.Any(spec => WorstValues.FindTermsWithPeaks(wired, spec).Any());
        var testedPaths = isAsSwept ? result.Paths : campaign.Paths;
        var tested = isAsSwept && !hasPeaks
            ? GetLimits(campaign, result)
            : (await SimulateAsync([[]], testedPaths))[0];
        var inputs = new ScenarioInputs(campaign, cell.Settings) { Horizon = horizon };
        var builder = new MapBuilder(inputs, limit, tested, SimulateAsync);
        return tested.Length == 0 ? null : await builder.BuildAsync(cell.Settings);
    }

    /// <summary>Maps one case of a what-if.</summary>
    /// <remarks>Each round binds the campaign again. It continues on the caller's scheduler, so that this work stays
    /// in the queue of a server.</remarks>
    /// <param name="campaign">The campaign.</param>
    /// <param name="settings">The settings of the case, as in a <see cref="WhatIfQuestion"/>.</param>
    /// <param name="simulate">The executor, such as a cluster.</param>
    /// <param name="stop">Cancels the simulation.</param>
    /// <returns>The map or null, and the campaign to which its settings refer.</returns>
    /// <exception cref="CampaignException">A setting is invalid.</exception>
    public static async Task<(StressMap? Map, Campaign Campaign)> ComputeAsync(
        Campaign campaign, IReadOnlyDictionary<string, string> settings, CellSimulator simulate, CancellationToken stop)
    {
        if (!CanMap(campaign))
        {
            return (null, campaign);
        }

        campaign = campaign.WithPeaks();
        var figures = campaign.Limits.Select(limit => WhatIf.GetFigureName(campaign, limit)).ToList();
        async Task<Estimate[][]> SimulateAsync(IReadOnlyList<MapChange[]> cases, int paths)
        {
            var question = new WhatIfQuestion([.. cases.Select(changes => Merge(settings, changes))])
            {
                Measures = figures, Paths = paths,
            };
            var rows = await WhatIf.Create(campaign, question).RunAsync(simulate, stop)
                .ToLookupAsync(row => row.Case, cancellationToken: stop);
            return [.. cases.Select((_, index) => GetLimits(figures, [.. rows[index]]))];
        }

        var single = WhatIf.Create(campaign, new WhatIfQuestion([settings]) { Measures = figures }).Campaign;
        var values = new CellGrid(single.Sweep, single.Seed).Settings(0);
        if (CutsOffShock(single, values, single.Grid.Horizon))
        {
            return (null, single);
        }

        try
        {
            if ((await SimulateAsync([[]], campaign.Paths))[0] is not [_, ..] tested)
            {
                return (null, single);
            }

            var tightest = LimitResult.FindSimulated(single, tested).Limit;
            var builder = new MapBuilder(new ScenarioInputs(single, values), tightest, tested, SimulateAsync);
            return (await builder.BuildAsync(values), single);
        }
        catch (CampaignException)
        {
            // The case itself is valid, so the error is in a level that the map itself has chosen.
            return (null, single);
        }
    }

    /// <summary>Returns true if a shock other than a market condition is still far from its peak at a horizon.
    /// </summary>
    /// <remarks>No run awaits the end of a market condition. One that builds up too slowly is merely no axis.</remarks>
    /// <param name="campaign">The campaign.</param>
    /// <param name="settings">The value of each axis of the sweep.</param>
    /// <param name="horizon">The end of the simulation in seconds.</param>
    public static bool CutsOffShock(Campaign campaign, double[] settings, double horizon)
    {
        bool IsCondition(ShockSchedule.Entry shock) => campaign.Instances.Any(instance =>
            instance.Name == shock.Target && instance.Kind.FindPort(shock.StressInput) is { IsMarketCondition: true });
        var shocks = new ScenarioPlan(campaign).GetShocks(settings);
        return shocks.Any(shock => !IsCondition(shock) && ShockReach.IsCutOff(shock, horizon));
    }

    private static bool CanMap(Campaign campaign) => campaign.Limits.Any(limit => !limit.IsExact);

    /// <summary>Returns the base case with the most harmful tactic known, and with its stresses run to their end.
    /// </summary>
    private static CaseRequest CreateRequest(Campaign campaign, EvaluatedCell cell, int limit)
    {
        double GetMargin(AttackCaseResult attack) =>
            campaign.Limits[limit].Evaluate(attack.Criteria[campaign.Objectives.Count + limit]).Margin;
        var tactics = cell.AttackCases
            .Where(attack => attack is { StressCase: null, IsDisregarded: false, Criteria.Length: > 0 });
        var worst = tactics.Where(attack => GetMargin(attack) < cell.Limits[limit].Margin).MinBy(GetMargin);
        var request = new CaseRequest(cell.Settings, campaign.Paths)
        {
            Overrides = worst?.Tactic ?? [], MeasuresOnlyCriteria = true, MeasuresPeaks = true,
        };
        var continued = ContinuedCase.Create(campaign, cell, request);
        var simulated = campaign.Limits.Where(spec => !spec.IsExact);
        return continued is not null && simulated.All(continued.ReplacesStated) ? continued.Request : request;
    }

    /// <summary>Adds the inputs of a square. If possible, squares share their ticks and random numbers.</summary>
    private static CaseRequest Change(CaseRequest stated, MapChange[] changes) => stated with
    {
        Overrides = [.. stated.Overrides, .. changes.Select(change => change.Input)],
        KeepsTimeGrid = !changes.Any(change => change.MovesTicks),
        HasOwnTimeGrid = true,
    };

    private static Dictionary<string, string> Merge(IReadOnlyDictionary<string, string> settings, MapChange[] changes)
    {
        var merged = settings.ToDictionary();
        foreach (var (input, unit) in changes)
        {
            merged[input.Key] = QuantityFormat.Exact(input.Value, unit);
        }

        return merged;
    }

    private static Estimate[] GetLimits(Campaign campaign, CellResult result) =>
        result.Error is null ? result.GetBaseCriteria(campaign)[campaign.Objectives.Count..] : [];

    private static Estimate[] GetLimits(List<string> figures, List<WhatIfRow> rows) =>
        rows.Exists(row => row.Error is not null)
            ? []
            : [.. figures.Select(name => rows.First(row => row.Measure == name).Estimate)];
}
