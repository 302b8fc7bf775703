using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Gating;

/// <summary>A case with its stresses run to their end, for simulations that cannot afford a control.</summary>
/// <remarks>It leaves out what the check of the horizon has seen to grow merely with time.</remarks>
internal sealed class ContinuedCase
{
    private readonly Campaign _campaign;
    private readonly int[] _omitted;

    private ContinuedCase(Campaign campaign, CaseRequest stated, Continuation continuation, int[] omitted)
    {
        _campaign = campaign;
        _omitted = omitted;
        Request = stated with { Continuation = continuation with { OmittedTerms = omitted } };
    }

    public CaseRequest Request { get; }

    /// <summary>Returns the continued case, or null if its stresses end within the horizon.</summary>
    public static ContinuedCase? Create(Campaign campaign, EvaluatedCell cell, CaseRequest stated)
    {
        if (Continuation.Create(campaign, stated) is not { HasUnfinishedStress: true } continuation)
        {
            return null;
        }

        // Before the check of the horizon, any limit may grow with time.
        var accruing = cell.Checks.Any(result => result.Check == PassCheck.Horizon)
            ? cell.Checks.SelectMany(result => result.AccruingLimits)
            : Enumerable.Range(0, campaign.Limits.Count);
        var wired = new ScenarioPlan(campaign).WiringVariants.ResolveCampaign(campaign, stated.Settings);
        var omitted = accruing.SelectMany(limit => FindAccruingTerms(wired, wired.Limits[limit]));
        return new ContinuedCase(wired, stated, continuation, [.. omitted.Distinct()]);
    }

    /// <summary>Returns true if the continuation can show a loss that counts against a limit.</summary>
    public bool Tests(LimitSpec limit) => _campaign.GetTerms(limit).Except(_omitted).Any();

    /// <summary>Returns true if the continuation also shows the losses that count at the horizon.</summary>
    public bool ReplacesStated(LimitSpec limit) => Tests(limit)
        && _campaign.GetTerms(limit).All(term => !_omitted.Contains(term) && Lasts(_campaign.Measures[term].Port));

    /// <summary>Attributes the growth of a limit to its running costs or, without any, to its random losses.</summary>
    private static List<int> FindAccruingTerms(Campaign campaign, LimitSpec limit)
    {
        var terms = campaign.GetTerms(limit).Where(term => !campaign.Measures[term].Port.IsCreditLoss).ToList();
        var runningCosts = terms.FindAll(term => IsRunningCost(campaign.Measures[term].Port));
        return runningCosts.Count > 0 ? runningCosts : terms;
    }

    private static bool IsRunningCost(PortInfo port) => port.IsRunningLoss || !IsLoss(port);

    private static bool IsLoss(PortInfo port) => port.HasExposure || port.IsReserve || port.IsCreditLoss;

    /// <summary>Returns false for a figure that calm times improve, such as a mean or a final price.</summary>
    private static bool Lasts(PortInfo port) => port.Aggregation switch
    {
        Aggregation.Mean => false,
        Aggregation.Final => IsLoss(port),
        _ => true,
    };
}
