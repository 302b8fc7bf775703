using ScenarioGrid.Models.Lending.Parts;

namespace ScenarioGrid.Models.Lending;

/// <summary>The collateral and the debt that one liquidation call concerns.</summary>
/// <param name="Values">Their oracle values. They are those of the whole account unless it has other assets.</param>
/// <param name="BonusFactor">1 plus the liquidation bonus of the collateral.</param>
/// <param name="ProtocolFee">Share of the bonus that goes to the treasury.</param>
/// <param name="DollarPerAccount">The value that one dollar in each of the accounts adds up to.</param>
internal readonly record struct CallSubject(
    AccountValues Values, Vec BonusFactor, Vec ProtocolFee, Vec DollarPerAccount);

/// <summary>The contracts' limits on one liquidation call, and the way in which keepers use them.</summary>
/// <remarks>
/// <para>
/// An account has the debt D and the liquidation limit L. The call repays a debt d for a collateral worth v, whose
/// threshold is t and whose bonus factor is b. f is the close factor:
/// </para>
/// <code>
/// Aave 3.0, Morpho Blue   at most f * d
/// Aave 3.6                at most min(d, f * D), or d if d or v is below 2,000 USD
///                         a call that leaves some of both must leave 1,000 USD of each
/// first of two steps      (D - L) / (1 - b * t)
/// </code>
/// <para>Source: LiquidationLogic.sol of aave-v3-core and of aave-v3-origin; morpho-blue, Morpho.sol.</para>
/// </remarks>
/// <param name="p">Parameters, with the values that the rules fix.</param>
/// <param name="grace">The grace periods.</param>
internal sealed class CallLimits(CdpLending.Parameters p, GracePeriods grace)
{
    /// <summary>Aave 3.6's MIN_LEFTOVER_BASE, in dollars. Positions below twice this can be closed whole.</summary>
    private const double MinLeftover = 1000;

    private readonly bool _isAave36 = p.Rules == LendingRules.Aave36;

    /// <summary>Returns the terms of the largest liquidation that keepers make on a liquidatable account.</summary>
    public LiquidationTerms GetTerms(in AccountValues account, in CallSubject subject, int i)
    {
        var allowsFullClose = account.Limit <= p.FullCloseHealth * account.Debt;
        var isAllowed = grace.AllowLiquidation(account.Limit < p.FullCloseHealth * account.Debt, i);
        var bonusFactor = subject.BonusFactor;
        if (p.ToxicStop == ToxicRule.DynamicBonus)
        {
            bonusFactor = FixedSpread.DynamicBonus(account.Value / account.Debt, bonusFactor, p.BonusSlope);
        }
        else if (p.ToxicStop == ToxicRule.Stop)
        {
            isAllowed &= account.Value >= bonusFactor * account.Debt;
        }

        var pair = subject.Values;
        var leftover = _isAave36 ? MinLeftover * subject.DollarPerAccount : 0;
        var closeFactor = Vec.Select(allowsFullClose, p.CloseFactorFull, p.CloseFactor);
        var share = GetMaxShare(closeFactor, account.Debt, pair, bonusFactor, leftover);
        Vec calls = 1;
        if (p.KeeperStrategy == KeeperStrategy.TwoStep)
        {
            var gainPerRepayment = 1 - bonusFactor * pair.Limit / pair.Value;
            var first = (account.Debt - account.Limit) / gainPerRepayment;
            var rest = pair with { Value = pair.Value - first * bonusFactor, Debt = pair.Debt - first };
            var second = GetMaxShare(p.CloseFactor, account.Debt - first, rest, bonusFactor, leftover);
            var twoStepShare = 1 - (1 - second) * rest.Debt / pair.Debt;
            var isPossible = (gainPerRepayment > 0) & (first < share * pair.Debt)
                & (Vec.Min(rest.Value, rest.Debt) > leftover);
            var isUseful = (twoStepShare > share) & (share * pair.Debt * bonusFactor < pair.Value);
            share = Vec.Select(isPossible & isUseful, twoStepShare, share);
            calls = Vec.Select(isPossible & isUseful, 2, 1);
        }

        var keeperShare = 1 - subject.ProtocolFee * (1 - 1 / bonusFactor);
        return new LiquidationTerms(isAllowed, bonusFactor, share, keeperShare, calls);
    }

    /// <summary>Returns the largest share of the pair's debt that one call may repay.</summary>
    private Vec GetMaxShare(Vec closeFactor, Vec accountDebt, in AccountValues pair, Vec bonusFactor, Vec leftover)
    {
        if (!_isAave36)
        {
            return closeFactor;
        }

        var share = Vec.Select(accountDebt > pair.Debt, Vec.Min(closeFactor * accountDebt / pair.Debt, 1), closeFactor);
        share = Vec.Select(Vec.Min(pair.Value, pair.Debt) < 2 * leftover, 1, share);

        // The contract rejects a call that leaves dust, so keepers repay less and close the rest with another call.
        var repayment = share * pair.Debt;
        var leavesBoth = (share < 1) & (repayment * bonusFactor < pair.Value);
        var maxRepayment = Vec.Min(pair.Debt - leftover, (pair.Value - leftover) / bonusFactor);
        var leavesDust = leavesBoth & (repayment > maxRepayment);
        return leavesDust.Any ? Vec.Select(leavesDust, maxRepayment / pair.Debt, share) : share;
    }
}
