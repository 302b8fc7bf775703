using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Starters.Systems;

namespace ScenarioGrid.Grains.Snapshots;

/// <summary>The amounts that an instance has at stake in each of its assets.</summary>
internal static class AssetStakes
{
    /// <exception cref="GridException">INVALID: a lender with a book states an asset, or a bridge no size.</exception>
    public static AssetStake[] Compute(InstanceSpec instance, SnapshotContent content, InstanceAnswers answers)
    {
        if (SystemMember.FindBook(instance) is { } book)
        {
            SnapshotRules.Require(content.Asset is null, "the book lists the assets of a lender; leave out --asset");
            return FromBook(book);
        }

        // A router holds nothing, and its venues answer for themselves.
        if (content.Asset is not { } asset || content.Venues is not null)
        {
            return [];
        }

        if (answers.Security is { } security)
        {
            BridgeAnswers.RequireStatedSize(instance);
            return [new AssetStake(asset, security.ValueHeld, security.ValueAtRisk) { OpenCredit = 0 }];
        }

        if (SnapshotRules.GetCategory(instance.Kind) != InstanceCategory.Venue)
        {
            return [new AssetStake(asset, Held: null, Loss: null)];
        }

        var offered = answers.Depth is null ? null : VenueAnswers.Drain(instance, isSale: false);
        var bid = answers.Depth is null ? null : VenueAnswers.Drain(instance, isSale: true);
        var traded = new AssetStake(asset, offered, bid) { OpenCredit = 0 };
        return content.QuoteAsset is { } quote ? [traded, new(quote, bid, offered) { OpenCredit = 0 }] : [traded];
    }

    private static AssetStake[] FromBook(PositionBook book)
    {
        var losses = ComputeLosses(book);
        var reserves = BookReserves.Get(book);
        AssetStake Create(Reserve reserve)
        {
            var credit = ReserveFigure.OpenCredit.Compute(reserves, reserve);
            return new AssetStake(reserve.Asset.Name, reserve.Supplied * reserve.Asset.Price, losses[reserve.Index])
            {
                OpenCredit = credit < double.PositiveInfinity ? credit : null,
                Factor = reserve.Asset.Factor,
            };
        }

        return [.. reserves.All.Select(Create)];
    }

    /// <summary>Returns the tokens that fail with an asset. A principal token stands for an unlisted underlying.
    /// </summary>
    private static AssetClaims FindClaims(PositionBook book, string symbol)
    {
        var root = AssetSymbols.FindRedeemed(symbol) ?? symbol;
        var isListed = book.Assets.Any(asset => asset.Name.Equals(root, StringComparison.OrdinalIgnoreCase));
        return new AssetClaims(isListed ? symbol : root, book.Assets.Select(a => (a.Name, (string?)a.Factor)));
    }

    /// <summary>Returns the further debt above collateral if one asset is worthless, for each asset.</summary>
    /// <remarks>Tokens that depend on the asset fail with it, so they cannot cover the debt.</remarks>
    private static double[] ComputeLosses(PositionBook book)
    {
        var prices = book.GetPrices();
        double GetShortfall(BookAccount account)
        {
            var value = book.Evaluate(account, prices);
            return Math.Max(value.Debt - value.Pledged, 0);
        }

        var indices = Enumerable.Range(0, prices.Length).ToList();
        var dependents = book.Assets.Select(asset => FindClaims(book, asset.Name))
            .Select(claims => indices.FindAll(other => claims.Contains(book.Assets[other].Name))).ToList();
        var causes = indices.ConvertAll(held => indices.FindAll(asset => dependents[asset].Contains(held)));
        var losses = new double[prices.Length];
        foreach (var account in book.Accounts)
        {
            var before = GetShortfall(account);
            foreach (var asset in account.Holdings.SelectMany(holding => causes[holding.Asset]).Distinct())
            {
                dependents[asset].ForEach(index => prices[index] = 0);
                losses[asset] += Math.Max(GetShortfall(account) - before, 0);
                dependents[asset].ForEach(index => prices[index] = book.Assets[index].Price);
            }
        }

        return losses;
    }
}
