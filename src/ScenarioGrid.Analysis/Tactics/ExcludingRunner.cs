using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Tactics;

/// <summary>Applies the exclusions of attacks to all later simulations of their cases.</summary>
/// <remarks>
/// A request that tries a tactic runs without the other excluded attacks, which could otherwise hide it or be blamed on
/// it. Any other request runs with and without them. Its limits are those without the attacks, as long as they lose.
/// A request for a block gives no profits, so it runs without them.
/// </remarks>
internal sealed class ExcludingRunner(Campaign campaign, IReadOnlyList<ExcludedAttack> excluded, ICaseRunner inner)
    : ICaseRunner
{
    /// <inheritdoc/>
    public int Workers => inner.Workers;

    /// <summary>Returns an attacker's mean profit in USD. It is 0 after an error, or if none is published.</summary>
    public static Estimate GetProfit(Campaign campaign, CellResult result, string attack) =>
        GetMean(campaign, result, $"{attack}.{WellKnownNames.Ports.Profit}");

    /// <summary>Returns the mean of a measure. It is 0 after an error, or if there is no such measure.</summary>
    /// <remarks>Of several named cases, the highest mean counts, because an attacker chooses its opportunity.</remarks>
    public static Estimate GetMean(Campaign campaign, CellResult result, string name)
    {
        var mean = campaign.Statistics.ToList().IndexOf("mean");
        var measures = result.Error is null ? campaign.FindInCases(name) : [];
        var estimates = measures.Select(measure => result.At(measure, mean, campaign.Statistics.Count));
        return estimates.DefaultIfEmpty(Estimate.Exact(0, result.Paths)).MaxBy(estimate => estimate.Value);
    }

    /// <summary>Returns a result with the estimates that the limits test taken from another.</summary>
    /// <remarks>The mean profits of the excluded attacks stay, because the exclusions rest on them.</remarks>
    public static CellResult ReplaceLimits(
        Campaign campaign, CellResult result, CellResult source, IEnumerable<ExcludedAttack> attacks)
    {
        var criteria = campaign.CriterionStatistics();
        var mean = campaign.Statistics.ToList().IndexOf("mean");
        var profits = attacks.SelectMany(e => campaign.FindInCases($"{e.Attack}.{WellKnownNames.Ports.Profit}"))
            .Select(measure => (measure, mean));
        var limits = criteria.Skip(campaign.Objectives.Count).Where(limit => !profits.Contains(limit)).ToList();
        Estimate[] estimates = [.. result.Estimates];
        foreach (var position in limits.Select(limit => limit.Measure * campaign.Statistics.Count + limit.Statistic))
        {
            estimates[position] = source.Estimates[position];
        }

        var residuals = result.Residuals.Select((old, i) => limits.Contains(criteria[i]) ? source.Residuals[i] : old);
        return result with { Estimates = estimates, Residuals = [.. residuals], PathValues = source.PathValues };
    }

    /// <inheritdoc/>
    public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests)
    {
        if (excluded.Count == 0)
        {
            return inner.Run(requests);
        }

        // The profits of the attacks are needed even if the caller reads only the objectives and limits.
        requests = [.. requests.Select(request => request with { OmitsEstimates = false })];
        var complete = requests.Select(request => RemoveFromTrial(request) with { MeasuresOnlyCriteria = false });
        CellResult[] results = [.. inner.Run([.. complete])];
        var repeats = requests.Index()
            .Select(entry => (entry.Index, Attacks: FindLosing(entry.Item, results[entry.Index])))
            .Where(entry => entry.Attacks.Length > 0)
            .ToArray();
        CaseRequest[] without = [.. repeats.Select(r => ExcludedAttack.Remove(requests[r.Index], r.Attacks))];
        foreach (var ((index, attacks), result) in repeats.Zip(without.Length == 0 ? [] : inner.Run(without)))
        {
            results[index] = result.Error is null ? ReplaceLimits(campaign, results[index], result, attacks) : result;
        }

        return results;
    }

    /// <inheritdoc/>
    public Guess? CreateGuess() => inner.CreateGuess()?.Through(own => new ExcludingRunner(campaign, excluded, own));

    private bool RunsOnce(CaseRequest request) => request.Block is not null || FindTriedAttack(request) is not null;

    private CaseRequest RemoveFromTrial(CaseRequest request)
    {
        var tried = FindTriedAttack(request);
        return RunsOnce(request)
            ? ExcludedAttack.Remove(request, excluded.Where(e => e.AppliesTo(request.Settings) && e.Attack != tried))
            : request;
    }

    private ExcludedAttack[] FindLosing(CaseRequest request, CellResult result)
    {
        var losing = excluded.Where(entry => entry.AppliesTo(request.Settings)
            && GetProfit(campaign, result, entry.Attack).Value < -GetMaxLoss(entry, request));
        return RunsOnce(request) ? [] : [.. losing];
    }

    /// <summary>Returns the loss that an attacker accepts in USD. A request can change it.</summary>
    private double GetMaxLoss(ExcludedAttack entry, CaseRequest request)
    {
        var changed = request.Overrides.Where(input => input.Owner == entry.Attack).Select(input => input.Name);
        if (!changed.Any(name => name is WellKnownNames.Parameters.MaxLoss or WellKnownNames.Parameters.Rational))
        {
            return entry.MaxLoss;
        }

        // The choice of a time grid would start the scenario.
        var plan = new ScenarioPlan(CaseSimulator.CreateCampaign(campaign, request with { KeepsTimeGrid = true }));
        var attack = plan.Campaign.Instances.ToList().FindIndex(spec => spec.Name == entry.Attack);
        return TacticSpace.GetMaxLoss(plan, plan.Cells.Settings(0), attack);
    }

    private string? FindTriedAttack(CaseRequest request) => campaign.Instances.FirstOrDefault(spec =>
        request.Overrides.Any(input => input.Owner == spec.Name && spec.Kind.Tactics.Contains(input.Name)))?.Name;
}
