using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Starters.Lending;

namespace ScenarioGrid.Starters.Systems;

/// <summary>A lender of a <see cref="CoupledSystem"/>, with the markets that it needs.</summary>
internal sealed class SystemLender
{
    /// <param name="member">The lender.</param>
    /// <param name="assets">The markets of all assets.</param>
    /// <param name="bridgedMarkets">The markets of the tokens that bridges back.</param>
    public SystemLender(SystemMember member, SystemAssets assets, IReadOnlyCollection<string> bridgedMarkets)
    {
        var own = member.Book!;
        Member = member;
        LossLimit = new BookExposure(own, largestAccounts: 0).DefaultLimit;
        Book = own with { Assets = [.. own.Assets.Select(a => a with { Factor = assets.GetMarket(a.Name) })] };

        // A full or frozen reserve counts too, because a later snapshot may open it.
        var reserves = BookReserves.Get(Book);
        var bridged = reserves.All.Where(reserve => bridgedMarkets.Contains(reserve.Asset.Factor))
            .OrderByDescending(reserve => ReserveFigure.OpenCredit.Compute(reserves, reserve));
        Bridged = [.. bridged.Select(reserve => reserve.Asset)];

        var totals = AssetExposure.Compute(Book);
        var used = totals.Where(total =>
            total.Supplied + total.Borrowed > 0 || Bridged.Contains(total.Asset) || assets.IsStated(total.Asset.Name));
        Value = totals.Sum(total => total.Supplied + total.Borrowed);
        Priced = [.. used.Where(total => total.Asset.Factor != BookAsset.DollarFactor)];

        string GetKey(BookAsset asset)
        {
            var factor = own.Assets[own.IndexOfAsset(asset.Name)].Factor;
            return assets.GetFactorMarket(factor) == asset.Factor ? factor : asset.Name;
        }

        Slots = [.. Priced.Select(total => (GetKey(total.Asset), total.Asset.Factor)).Distinct()];
    }

    public SystemMember Member { get; }

    /// <summary>Its book, in which the factor of each asset is its market in the system.</summary>
    public PositionBook Book { get; }

    /// <summary>The deposits and the debt of its accounts, in dollars.</summary>
    public double Value { get; }

    /// <summary>The assumed limit on its further bad debt, in dollars.</summary>
    public double LossLimit { get; }

    /// <summary>The totals of the assets that need an oracle and a venue.</summary>
    public AssetExposure[] Priced { get; }

    /// <summary>The listed assets that a bridge backs, with the most open credit first.</summary>
    public BookAsset[] Bridged { get; }

    /// <summary>The keys of its oracles and routers, each with its market.</summary>
    public (string Key, string Market)[] Slots { get; }

    public bool Uses(string market) => Array.Exists(Slots, slot => slot.Market == market);

    /// <summary>Returns the factors that move its prices, directly or through a peg, with its own holdings.</summary>
    public StarterFactor[] Restrict(StarterFactor[] factors)
    {
        var underlyings = factors.Where(factor => Uses(factor.Name)).Select(factor => factor.Underlying?.Name).ToList();
        return [.. factors.Where(factor => Uses(factor.Name) || underlyings.Contains(factor.Name))
            .Select(factor => factor with { Assets = Array.FindAll(Priced, t => t.Asset.Factor == factor.Name) })];
    }

    /// <summary>Returns the deposits and the debt that follow a market, in dollars.</summary>
    public double GetValue(string market) =>
        Priced.Where(total => total.Asset.Factor == market).Sum(total => total.Supplied + total.Borrowed);
}
