using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Kernel.Units;
using static ScenarioGrid.Starters.StarterYaml;

namespace ScenarioGrid.Starters.Lending;

/// <summary>The three limits that judge a lender and any change of its terms.</summary>
/// <remarks>
/// They ask whether the pool survives the crash, whether the loans that a change affects survive it, and what a failure
/// of each collateral would cost. They are separate, so that a large pool cannot hide the other two losses.
/// </remarks>
/// <param name="lender">The name of the lender's instance.</param>
/// <param name="book">Its book today.</param>
/// <param name="question">The protocol, the proposal and the user's amounts.</param>
internal sealed class LendingLimits(string lender, PositionBook book, StarterQuestion question)
{
    /// <summary>The share of the debt that a lender may lose in the crash or to one collateral (assumed).</summary>
    private const double LossShare = 0.01;

    /// <summary>The relative rise of a figure that is due to rounding.</summary>
    private const double Rounding = 1e-9;

    private readonly BookExposure _exposure = new(book, largestAccounts: 0);
    private readonly BookReserves _current = question.GetReserves(book);
    private readonly BookReserves _proposed = question.GetReserves(question.Proposal?.Proposed.Book ?? book);

    /// <summary>True if the lender has one pair of assets, and therefore no measures by asset.</summary>
    public bool HasOnePair { get; init; }

    /// <summary>The symbols of <see cref="MajorAssets"/> that stand for other tokens in this book.</summary>
    public IReadOnlyCollection<string> LookAlikes { get; init; } = [];

    /// <summary>The collaterals whose failure would cost more under the proposal, by index.</summary>
    public IEnumerable<int> GrowingCollaterals => Collaterals.Where(Grows).Select(reserve => reserve.Index);

    private IEnumerable<Reserve> Collaterals => _proposed.All
        .Where(reserve => _proposed.Book.IsCollateral(reserve.Index) || _current.Book.IsCollateral(reserve.Index));

    private double DefaultFailureLimit => QuantityFormat.Rounded(LossShare * _exposure.Debt, 2);

    /// <summary>Returns the limit on the pool's bad debt. With a deficit it is exact, as rounding could use it up.
    /// </summary>
    /// <param name="deficit">The bad debt that has already been realised, in dollars.</param>
    public StarterLimit LimitBadDebt(double deficit)
    {
        const string Assumed = "ASSUMED: 1 % of the debt, plus any dollar debt already above collateral";
        var subject = $"{lender}.badDebt.p95";
        if (question.Policy.MaxBadDebt is { } stated)
        {
            return new StarterLimit(subject, $"< {StatedDollars(stated)}", "the lender's own policy");
        }

        var withDeficit = ExactDollars(Math.Ceiling(deficit + _exposure.DefaultLimit));
        return deficit > 0
            ? new StarterLimit(subject, $"< {withDeficit}", $"{Assumed}, plus deficits of {Dollars(deficit)}")
            : new StarterLimit(subject, $"< {Dollars(_exposure.DefaultLimit)}", Assumed);
    }

    /// <summary>Returns a limit on the loss rate of the loans that each change affects.</summary>
    public IEnumerable<StarterLimit> LimitLossRates()
    {
        var assets = question.Proposal is { } proposal ? new ProposalRisks(proposal).AssetsAtRisk : [];
        var keys = book.GetMeasureKeys();
        var measures = assets.Select(asset => HasOnePair ? "shortfallShare" : $"lossRate.{keys[asset]}").Distinct();
        return measures.Select(measure =>
            new StarterLimit($"{lender}.{measure}.p95", "< 10 %", "ASSUMED: the share of these loans that is lost"));
    }

    /// <summary>Returns the limits on the loss if a collateral fails.</summary>
    /// <remarks>Without a proposal, a wildcard also covers the collaterals that a later snapshot adds.</remarks>
    public IEnumerable<StarterLimit> LimitFailureLosses()
    {
        StarterLimit LimitByDefault(string asset) => new(
            $"{lender}.failureLoss.{asset}", $"< {Dollars(DefaultFailureLimit)}", "ASSUMED: 1 % of the debt");

        foreach (var reserve in Collaterals)
        {
            var asset = reserve.Asset.Name;
            if (question.Policy.Accepted.TryGetValue(asset, out var amount))
            {
                var origin = "the loss that the lender accepts if it fails";
                yield return new StarterLimit($"{lender}.failureLoss.{asset}", $"<= {StatedDollars(amount)}", origin);
            }
            else if (NeedsLimit(reserve) && (question.Proposal is not null || LookAlikes.Contains(asset)))
            {
                yield return LimitByDefault(asset);
            }
        }

        if (question.Proposal is null)
        {
            var majors = string.Join(", ", MajorAssets.Symbols);
            yield return LimitByDefault("*") with { Origin = $"ASSUMED: 1 % of the debt. It leaves out {majors}." };
        }
    }

    /// <summary>Returns each collateral whose failure would cost more than its limit, with that loss in dollars.
    /// </summary>
    public IEnumerable<(string Asset, double Loss)> ListUnaccepted()
    {
        foreach (var reserve in Collaterals)
        {
            var isAccepted = question.Policy.Accepted.TryGetValue(reserve.Asset.Name, out var amount);
            var loss = GetLoss(_proposed, reserve.Index);
            if (isAccepted ? loss > amount : NeedsLimit(reserve) && loss >= DefaultFailureLimit)
            {
                yield return (reserve.Asset.Name, loss);
            }
        }
    }

    private static double GetLoss(BookReserves reserves, int asset) =>
        ReserveFigure.FailureLoss.Compute(reserves, reserves.All[asset]) ?? 0;

    private bool NeedsLimit(Reserve reserve)
    {
        var isMajor = MajorAssets.Contains(reserve.Asset) && !LookAlikes.Contains(reserve.Asset.Name);
        return !isMajor && (question.Proposal is null || Grows(reserve));
    }

    /// <remarks>An unbounded loss cannot show a rise, so any looser term counts as one.</remarks>
    private bool Grows(Reserve reserve)
    {
        var proposed = GetLoss(_proposed, reserve.Index);
        return proposed is Quantity.None
            ? question.Proposal is { } proposal && new ProposalRisks(proposal).AssetsAtRisk.Count > 0
            : proposed > (1 + Rounding) * GetLoss(_current, reserve.Index);
    }
}
