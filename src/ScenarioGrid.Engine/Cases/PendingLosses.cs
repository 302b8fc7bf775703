using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Cases;

/// <summary>The selection of the measures whose losses can be pending when a scenario ends.</summary>
/// <remarks>Fees, downtime and random thefts grow with any horizon, so they are not among them.</remarks>
public static class PendingLosses
{
    /// <summary>The share of paths below which an unfinished pause is attributed to chance (assumed).</summary>
    private const double MinPausedShare = 0.25;

    /// <summary>The ports without a <see cref="LossAttribute"/> that show a credit loss or its bearer.</summary>
    private static readonly string[] Consequences =
    [
        "badDebt", "peakBadDebt", "unrealisedBadDebt", "badDebtRealised", "attackBadDebt", "shortfallShare", "haircut",
        "liquidated", "liquidatedShare", "lateLiquidations", "liquidationLoss", "zeroBidShare", "zeroBidCollateral",
        "redistributed", "minted", "insurance", "insuranceDraw", "insuranceFund", "backstop", "backstopEquity",
        "unpaidLoss", "adlNotional", "deleveraged", "providerLoss", "pool", "makersLoss", "makersClosed", "longsClosed",
        "shortsClosed", "funds", "paid", "paidTo", "unpaid", "isRuined",
    ];

    /// <summary>The ports that worsen while a theft continues.</summary>
    private static readonly string[] TheftLosses =
    [
        "stolen", "expectedLoss", "lossRate", "backing", "knownBacking", "locked", "funds", "runway", "unpaid", "paid",
        "isRuined", "pegRatio", "drawdown", "profit", "victimLoss", "lenderLoss", "liquidityLoss", "holderLoss",
        "taken", "proceeds", "posted", "borrowed", "attackBorrowed",
    ];

    /// <summary>
    /// Returns the indices of the losses of lenders, margin systems and their insurers. If the base case of the result
    /// ends during a pause, the losses of all other components are included. So are those of a scheduled theft that can
    /// outlast the horizon.
    /// </summary>
    public static int[] Find(Campaign campaign, CellResult result)
    {
        var mean = campaign.Statistics.ToList().IndexOf("mean");
        var endsInPause = campaign.Measures.Index().Any(m => m.Item.Port.Name == WellKnownNames.Ports.StillPaused
            && result.At(m.Index, mean, campaign.Statistics.Count).Value >= MinPausedShare);
        var hasCredit = campaign.Instances.Any(instance => instance.Kind.Family is Family.Lending or Family.Margin);
        bool IsCreditLoss(MeasureSpec measure) => hasCredit
            && campaign.Instances[measure.Instance].Kind.Family is Family.Lending or Family.Margin or Family.Defences
            && (measure.Port.IsLossOrForcedTransfer || Consequences.Contains(measure.Port.Name.Split('.')[0]));
        var ofThefts = CanEndDuringTheft(campaign, result.Cell) ? TheftLosses : [];
        bool IsPending(MeasureSpec measure) => !measure.IsSum
            && (IsCreditLoss(measure) || (endsInPause && measure.Port.IsLoss) || ofThefts.Contains(measure.Port.Name));
        return [.. Enumerable.Range(0, campaign.Measures.Count).Where(index => IsPending(campaign.Measures[index]))];
    }

    /// <summary>Returns the request continued to the end of its shocks, or null if that adds no losses.</summary>
    public static CaseRequest? FinishShocks(Campaign campaign, CellResult result, CaseRequest request) =>
        Find(campaign, result) is [_, ..] losses
        && Continuation.Create(campaign, request.Settings, losses) is { HasUnfinishedShock: true } continuation
            ? request with { Continuation = continuation }
            : null;

    private static bool CanEndDuringTheft(Campaign campaign, long cell)
    {
        if (!campaign.Instances.Any(instance => instance.Kind.IsAttack))
        {
            return false;
        }

        var plan = new ScenarioPlan(campaign);
        var settings = plan.Cells.Settings(cell);
        return campaign.StressCases.All.Select(stressCase => stressCase.Settings ?? []).Prepend([])
            .Any(values => Continuation.GetEndOfThefts(plan, [.. settings, .. values]) > campaign.Grid.Horizon);
    }
}
