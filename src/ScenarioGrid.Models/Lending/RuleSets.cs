using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Lending.Parts;

namespace ScenarioGrid.Models.Lending;

/// <summary>The values that each choice of rules fixes, and the messages about parameters that differ.</summary>
internal static class RuleSets
{
    /// <summary>Difference up to which a value agrees with the rules. It allows for a bonus in whole bps.</summary>
    private const double Tolerance = 1e-4;

    /// <summary>Morpho Blue's MAX_FEE.</summary>
    private const double MaxMorphoFee = 0.25;

    private const string MorphoBonus = "the rules morpho-blue derive the bonus from the liquidation threshold";
    private const string MorphoLimit = "the rules morpho-blue lend up to the liquidation threshold";
    private const string MorphoFee = "the rules morpho-blue give the whole bonus to the liquidator";
    private const string MorphoClose = "the rules morpho-blue let one call repay the whole debt";
    private const string MorphoCash = "the rules morpho-blue never lend collateral out";
    private const string MorphoGrace = "the rules morpho-blue have no grace period";
    private const string MorphoLoss = "the rules morpho-blue deduct bad debt from deposits at once, without any fund";
    private const string CompoundLimit = "the rules compound-v2 lend up to the liquidation threshold";
    private const string CompoundClose = "the rules compound-v2 apply closeFactor at every health factor";
    private const string CompoundBonus = "the rules compound-v2 pay the same bonus at every health factor";
    private const string CompoundGrace = "the rules compound-v2 have no grace period";

    private static readonly CdpLending.Parameters Defaults = new();

    /// <summary>A parameter's value, the value that the rules use instead, and the reason.</summary>
    private sealed record FixedValue(string Parameter, double Value, double Fixed, string Reason);

    /// <summary>Returns the parameters with the values that their rules fix.</summary>
    public static CdpLending.Parameters Apply(CdpLending.Parameters p) => p.Rules switch
    {
        LendingRules.Aave30 => p with { PauseGrace = new(0) },
        LendingRules.MorphoBlue => ApplyMorpho(p),
        LendingRules.CompoundV2 => ApplyCompound(p),
        _ => p,
    };

    /// <summary>Returns the terms of an asset under the rules.</summary>
    public static AssetTerms Apply(CdpLending.Parameters p, AssetTerms terms)
    {
        var fee = terms.ProtocolFee < Quantity.None ? terms.ProtocolFee : p.ProtocolFee.Value;
        var ltv = p.Rules == LendingRules.CompoundV2 ? Quantity.None : terms.Ltv;
        return p.Rules == LendingRules.MorphoBlue
            ? terms with { BonusFollowsThreshold = true, Ltv = Quantity.None, Cash = Quantity.None, ProtocolFee = 0 }
            : terms with { ProtocolFee = fee, Ltv = ltv };
    }

    /// <summary>Returns the treatment of bad debt under the rules.</summary>
    public static BadDebtRule GetBadDebtRule(LendingRules rules) => rules switch
    {
        LendingRules.Aave30 or LendingRules.CompoundV2 => BadDebtRule.Retained,
        LendingRules.Aave36 => BadDebtRule.Deficit,
        _ => BadDebtRule.Socialised,
    };

    /// <summary>Returns the parameters whose values the rules replace with others.</summary>
    public static IEnumerable<(string Parameter, string Reason)> GetOverridden(CdpLending.Parameters p)
    {
        const string NoPauseGrace = "the rules aave-3.0 allow liquidations as soon as a pause ends";
        IEnumerable<FixedValue> values = p.Rules switch
        {
            LendingRules.Aave30 => [new("pauseGrace", p.PauseGrace, 0, NoPauseGrace)],
            LendingRules.MorphoBlue => [.. GetMorphoTerms(p), .. GetMorphoPool(p), .. GetMorphoAssets(p.Loans)],
            LendingRules.CompoundV2 => GetCompoundTerms(p),
            _ => [],
        };
        return values.Where(value => !Agrees(value.Value, value.Fixed)).Select(v => (v.Parameter, v.Reason));
    }

    /// <summary>Returns the errors that only arise under the rules.</summary>
    public static IEnumerable<(string Parameter, string Message)> Check(CdpLending.Parameters p)
    {
        if (p.Rules != LendingRules.MorphoBlue || p.Loans.PricedBook is not { } book)
        {
            yield break;
        }

        bool HasSeveralPairs(BookAccount account) =>
            account.Count == 1 && ReserveParameters.CountPairs(book, account) > 1;

        if (book.Accounts.FirstOrDefault(HasSeveralPairs) is { } mixed)
        {
            yield return ("rules", $"the markets of morpho-blue are isolated, but the account '{mixed.Id}' has several "
                + "collaterals or debts; give each of its positions an account of its own");
        }
    }

    /// <summary>Returns warnings about values in the file of assets that the rules replace.</summary>
    public static IEnumerable<(string Parameter, string Message)> GetWarnings(CdpLending.Parameters p)
    {
        if (p.Rules != LendingRules.MorphoBlue || p.Loans.Borrowers.Positions is not { } book)
        {
            yield break;
        }

        var pledges = book.Accounts.Where(account => account.Count == 1 || book.Pricing is null)
            .SelectMany(account => account.Holdings).Where(h => h.Supplied > 0 && book.GetThreshold(h) > 0);
        foreach (var holding in pledges)
        {
            var asset = book.Assets[holding.Asset];
            var bonus = FixedSpread.GetMorphoBonus(book.GetThreshold(holding));
            if (!Agrees(book.GetBonus(holding), bonus))
            {
                yield return ("liquidationBonus", $"the bonus of {asset.Name} in the files is not used, because "
                    + $"{MorphoBonus}; it is {book.GetBonus(holding):0.####}, and they give {bonus:0.####}");
            }

            if (!Agrees(asset.LoanToValue ?? asset.Threshold, asset.Threshold))
            {
                yield return ("borrowGap", $"the ltv of {asset.Name} in the files is not used, because {MorphoLimit}");
            }
        }
    }

    /// <summary>Returns a warning if the parameters describe a mechanism that the contracts do not have.</summary>
    public static IEnumerable<(string Parameter, string Message)> GetDepartures(CdpLending.Parameters p)
    {
        var isAave = p.Rules is LendingRules.Aave30 or LendingRules.Aave36;
        (string Name, bool Departs)[] candidates =
        [
            ("closeFactor", isAave && p.CloseFactor != Defaults.CloseFactor),
            ("closeFactorFull", isAave && p.CloseFactorFull != Defaults.CloseFactorFull),
            ("fullCloseHealth", isAave && p.FullCloseHealth != Defaults.FullCloseHealth),
        ];
        (string Name, bool Departs)[] additions =
        [
            ("maxPriceAge", isAave && !p.Loans.PriceCheck.MaxPriceAge.IsNone),
            ("toxicStop", Apply(p).ToxicStop != ToxicRule.Ignore),
            ("reserveFactor", p.Rules == LendingRules.MorphoBlue && p.ReserveFactor > MaxMorphoFee),
        ];
        var names = string.Join(", ", candidates.Concat(additions).Where(c => c.Departs).Select(c => c.Name));
        if (names.Length > 0)
        {
            yield return ("rules", $"the contracts of these rules do not allow the chosen {names}, so the results "
                + "describe a modified protocol; use the defaults to follow the contracts");
        }
    }

    private static bool Agrees(double value, double other) => value == other || Math.Abs(value - other) <= Tolerance;

    private static CdpLending.Parameters ApplyCompound(CdpLending.Parameters p) => p with
    {
        BorrowGap = new(0),
        CloseFactorFull = p.CloseFactor,
        ToxicStop = ToxicRule.Ignore,
        SentinelGrace = new(0),
        PauseGrace = new(0),
    };

    private static IEnumerable<FixedValue> GetCompoundTerms(CdpLending.Parameters p)
    {
        yield return new("borrowGap", p.BorrowGap, 0, CompoundLimit);
        yield return new("ltv", Math.Min(p.Ltv, p.LiquidationThreshold), p.LiquidationThreshold, CompoundLimit);
        yield return new("closeFactorFull", p.CloseFactorFull, p.CloseFactor, CompoundClose);
        yield return new("fullCloseHealth", p.FullCloseHealth, 0, CompoundClose);
        yield return new("toxicStop", (int)p.ToxicStop, (int)ToxicRule.Ignore, CompoundBonus);
        yield return new("sentinelGrace", p.SentinelGrace, 0, CompoundGrace);
        yield return new("pauseGrace", p.PauseGrace, 0, CompoundGrace);
        foreach (var asset in p.Loans.Borrowers.Positions?.Assets ?? [])
        {
            var terms = AssetTerms.Read(asset, p.Loans.AssetSettings);
            var name = AssetTerms.GetName(asset, nameof(terms.Ltv));
            yield return new(name, terms.Ltv, terms.GetThreshold(null), CompoundLimit);
        }
    }

    private static CdpLending.Parameters ApplyMorpho(CdpLending.Parameters p)
    {
        var pool = p.Loans.LoanPool with { InitialInsuranceFund = new(0), SafetyStake = new(0), MintCapacity = new(0) };
        return p with
        {
            LiquidationBonus = new(FixedSpread.GetMorphoBonus(p.LiquidationThreshold)),
            BorrowGap = new(0),
            ProtocolFee = new(0),
            CloseFactor = new(1),
            CloseFactorFull = new(1),
            SentinelGrace = new(0),
            PauseGrace = new(0),
            CollateralCash = new(Quantity.None),
            Loans = p.Loans with { LoanPool = pool },
        };
    }

    private static IEnumerable<FixedValue> GetMorphoTerms(CdpLending.Parameters p)
    {
        yield return new("liquidationBonus", p.LiquidationBonus, p.Resolve().LiquidationBonus, MorphoBonus);
        yield return new("borrowGap", p.BorrowGap, 0, MorphoLimit);
        yield return new("ltv", Math.Min(p.Ltv, p.LiquidationThreshold), p.LiquidationThreshold, MorphoLimit);
        yield return new("protocolFee", p.ProtocolFee, 0, MorphoFee);
        yield return new("closeFactor", p.CloseFactor, 1, MorphoClose);
        yield return new("closeFactorFull", p.CloseFactorFull, 1, MorphoClose);
        yield return new("fullCloseHealth", p.FullCloseHealth, 1, MorphoClose);
        yield return new("keeperStrategy", (int)p.KeeperStrategy, (int)KeeperStrategy.LargestCall, MorphoClose);
        yield return new("sentinelGrace", p.SentinelGrace, 0, MorphoGrace);
        yield return new("pauseGrace", p.PauseGrace, 0, MorphoGrace);
        yield return new("collateralCash", p.CollateralCash, Quantity.None, MorphoCash);
    }

    private static IEnumerable<FixedValue> GetMorphoPool(CdpLending.Parameters p)
    {
        var pool = p.Loans.LoanPool;
        yield return new("initialInsuranceFund", pool.InitialInsuranceFund, 0, MorphoLoss);
        yield return new("safetyStake", pool.SafetyStake, 0, MorphoLoss);
        yield return new("safetyShare", pool.SafetyShare, 0, MorphoLoss);
        yield return new("mintCapacity", pool.MintCapacity, 0, MorphoLoss);
        yield return new("mintImpact", pool.MintImpact, 0, MorphoLoss);
        yield return new("tokenBeta", pool.TokenBeta, 0, MorphoLoss);
    }

    private static IEnumerable<FixedValue> GetMorphoAssets(Loans.Parameters loans)
    {
        foreach (var asset in loans.Borrowers.Positions?.Assets ?? [])
        {
            var terms = AssetTerms.Read(asset, loans.AssetSettings);
            string GetName(string property) => AssetTerms.GetName(asset, property);
            var bonus = FixedSpread.GetMorphoBonus(terms.GetThreshold(null));
            yield return new(GetName(nameof(terms.LiquidationBonus)), terms.LiquidationBonus, bonus, MorphoBonus);
            yield return new(GetName(nameof(terms.Ltv)), terms.Ltv, terms.GetThreshold(null), MorphoLimit);
            yield return new(GetName(nameof(terms.Cash)), terms.Cash, Quantity.None, MorphoCash);
            yield return new(GetName(nameof(terms.ProtocolFee)), terms.ProtocolFee, 0, MorphoFee);
        }
    }
}
