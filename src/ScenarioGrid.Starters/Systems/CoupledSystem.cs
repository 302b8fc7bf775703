using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Kernel.MarketSnapshots;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Starters.Lending;
using static ScenarioGrid.Starters.StarterYaml;

namespace ScenarioGrid.Starters.Systems;

/// <summary>Lenders, venues and bridges whose assets have been matched with each other.</summary>
public sealed class CoupledSystem
{
    /// <summary>The largest ratio of two prices of one token. It allows for snapshots of different times.</summary>
    private const double MaxPriceRatio = 1.1;

    /// <summary>The share of a lender's book from which the depth of a market is not guessed (assumed).</summary>
    private const double MaterialShare = 0.01;

    private readonly SystemMember[] _routers;

    private CoupledSystem(IReadOnlyList<SystemMember> members, IReadOnlyDictionary<string, string> follows)
    {
        _routers = [.. members.Where(member => member.Venues.Count > 0)];
        Members = [.. members.Except(_routers)];
        Assets = new SystemAssets(Members, follows);
        string[] bridged = [.. Bridges.Select(GetMarket)];
        Lenders = [.. members.Where(m => m.Book is not null).Select(m => new SystemLender(m, Assets, bridged))];
        Markets = [.. Lenders.SelectMany(lender => lender.Slots).Select(slot => slot.Market).Distinct()];
    }

    /// <summary>The names of the prices that move.</summary>
    public IReadOnlyList<string> Markets { get; }

    internal IReadOnlyList<SystemMember> Members { get; }

    /// <summary>The books of the lenders.</summary>
    public IReadOnlyList<PositionBook> Books => [.. Lenders.Select(lender => lender.Book)];

    internal SystemAssets Assets { get; }

    internal IReadOnlyList<SystemLender> Lenders { get; }

    internal IEnumerable<SystemMember> Bridges => Members.Where(member => member.IsBridge);

    /// <summary>Matches the assets of the members. Returns null after adding a sentence for each error.</summary>
    /// <param name="members">The instances.</param>
    /// <param name="follows">The bridged token on which each symbol is a claim, or the symbol itself.</param>
    /// <param name="errors">The collector of errors.</param>
    public static CoupledSystem? Create(
        IReadOnlyList<SystemMember> members, IReadOnlyDictionary<string, string> follows, List<string> errors)
    {
        errors.AddRange(members.Select(CheckRole).OfType<string>());
        errors.AddRange(members.CountBy(member => member.Name).Where(name => name.Value > 1)
            .Select(name => $"two instances have the name {name.Key}; leave one out, or rename its folder"));
        if (errors.Count == 0 && members.All(member => member.Book is null))
        {
            errors.Add("the system has no lender; add one that has a book of positions");
        }

        if (errors.Count > 0)
        {
            return null;
        }

        var system = new CoupledSystem([.. members.OrderBy(member => member.Name, StringComparer.Ordinal)], follows);
        errors.AddRange([.. system.CheckPrices(), .. system.CheckAddresses(), .. system.CheckBridges()]);
        errors.AddRange([.. system.CheckUses(), .. system.CheckQuotes(), .. system.CheckPools()]);
        errors.AddRange([.. system.Assets.CheckFollows(), .. system.CheckClaims(), .. system.CheckRouters()]);
        return errors.Count == 0 ? system : null;
    }

    /// <summary>Returns the market that a venue trades or a bridge backs.</summary>
    internal string GetMarket(SystemMember member) => Assets.GetMarket(member.Asset!);

    internal SystemMember? FindBridge(string market) => Bridges.FirstOrDefault(bridge => GetMarket(bridge) == market);

    /// <summary>Returns the venues of a market on one chain, or on all chains.</summary>
    internal List<SystemMember> FindVenues(string market, string? chain = null) =>
        [.. Members.Where(m => m.IsVenue && GetMarket(m) == market && m.Chain == (chain ?? m.Chain))];

    /// <summary>Returns the registered router whose venues are those of a market on a chain, or null.</summary>
    internal SystemMember? FindRouter(string market, string chain) => Array.Find(
        _routers, router => router.Venues.ToHashSet().SetEquals(FindVenues(market, chain).Select(venue => venue.Name)));

    /// <summary>Returns what the lenders on a chain hold of a market's assets, largest first.</summary>
    /// <remarks>Lenders on one chain share a venue, so each asset has the lowest depth that they state.</remarks>
    internal AssetExposure[] FindHoldings(string market, string chain)
    {
        var held = Lenders.Where(lender => lender.Member.Chain == chain).SelectMany(lender => lender.Priced)
            .Where(total => total.Asset.Factor == market).ToList();
        var depths = held.ToLookup(t => AssetSymbols.Normalise(t.Asset.Name), t => t.Asset.DepthAt2Percent);
        BookAsset ShareDepth(BookAsset asset) =>
            asset with { DepthAt2Percent = depths[AssetSymbols.Normalise(asset.Name)].Min() };
        return [.. held.OrderByDescending(total => total.Supplied + total.Borrowed)
            .Select(total => total with { Asset = ShareDepth(total.Asset) })];
    }

    /// <summary>Returns true if a lender's book gives the depth of a market on a chain.</summary>
    internal bool StatesDepth(string market, string chain) =>
        FindHoldings(market, chain) is [{ Asset.DepthAt2Percent: not null }, ..];

    /// <summary>Returns an error for each material market that a lender cannot sell in, and for each unused depth.
    /// </summary>
    internal IEnumerable<string> CheckDepths(IReadOnlyDictionary<string, StarterDepth> depths)
    {
        foreach (var market in Markets)
        {
            bool LacksDepth(string chain) => FindVenues(market, chain).Count == 0 && !StatesDepth(market, chain);
            var lacking = Lenders.Where(lender => lender.Uses(market) && LacksDepth(lender.Member.Chain)).ToList();
            if (depths.ContainsKey(market) && lacking.Count == 0)
            {
                yield return $"every lender of {market} has a venue or a stated depth; leave out --depth {market}";
            }

            var elsewhere = FindVenues(market) is [var other, ..] ? $" ({other.Name} is on {other.Chain})" : "";
            var material = lacking.Where(lender => lender.GetValue(market) >= MaterialShare * lender.Value);
            foreach (var lender in material.Where(_ => !depths.ContainsKey(market)).Select(lender => lender.Member))
            {
                yield return $"{lender.Name} needs a venue for {market} on {lender.Chain}{elsewhere}; add one, or "
                    + $"give {ShellCommand.Option("--depth", market, "AMOUNT")}";
            }
        }
    }

    private static string? CheckRole(SystemMember member) => member switch
    {
        { Book: not null } or { Venues.Count: > 0 } => null,
        { IsVenue: false, IsBridge: false } => $"{member.Name} is not a lender with a book, a venue or a bridge that "
            + "mints tokens; leave it out, and add it to the campaign by hand",
        { IsBridge: true } when member.HasSlot("stake") => $"a theft from {member.Name} needs an attack on the "
            + "validators of its source chain; leave it out, and add it to the campaign by hand",
        { Asset: null } => $"{member.Name} does not state its asset; import it again, or push it with --asset SYMBOL",
        _ => null,
    };

    private static IEnumerable<(string Symbol, double Price)> ListPrices(SystemMember member) =>
        member.Instance.Kind.Data.OfType<PoolTicks>().FirstOrDefault()?.BasePrice is { } price
            ? [(member.Asset!, price)]
            : (member.Book?.Assets ?? []).Select(asset => (asset.Name, asset.Price));

    private IEnumerable<string> CheckPrices()
    {
        var quotes = Members.SelectMany(ListPrices, (member, quote) => (member.Name, quote.Symbol, quote.Price));
        var priced = Lenders.SelectMany(lender => lender.Priced).Select(t => AssetSymbols.Normalise(t.Asset.Name));
        var bySymbol = quotes.ToLookup(quote => AssetSymbols.Normalise(quote.Symbol));
        foreach (var symbol in priced.Distinct())
        {
            var low = bySymbol[symbol].MinBy(quote => quote.Price);
            var high = bySymbol[symbol].MaxBy(quote => quote.Price);
            if (high.Price > MaxPriceRatio * low.Price)
            {
                yield return $"{low.Symbol} costs {ExactDollars(low.Price)} in {low.Name}, but "
                    + $"{ExactDollars(high.Price)} in {high.Name}; use snapshots of the same time, or give different "
                    + "tokens different symbols";
            }
        }
    }

    private IEnumerable<string> CheckAddresses()
    {
        var tokens = Members.SelectMany(member => member.Addresses, (member, token) => (member, token))
            .Where(item => Markets.Contains(Assets.GetMarket(item.token.Key)));
        foreach (var same in tokens.GroupBy(item => (item.member.Chain, AssetSymbols.Normalise(item.token.Key))))
        {
            var distinct = same.DistinctBy(item => item.token.Value, StringComparer.OrdinalIgnoreCase).ToList();
            if (distinct is [var first, var second, ..])
            {
                yield return $"{first.token.Key} is {first.token.Value} in {first.member.Name}, but "
                    + $"{second.token.Value} in {second.member.Name}; leave out the instance with the wrong token";
            }
        }
    }

    private IEnumerable<string> CheckBridges()
    {
        const string Remedy = "write one campaign for each bridge";
        foreach (var same in Bridges.GroupBy(GetMarket).Where(same => same.Count() > 1))
        {
            yield return $"{string.Join(" and ", same.Select(bridge => bridge.Name))} back {same.Key}; {Remedy}";
        }

        foreach (var lender in Lenders)
        {
            var bridges = lender.Bridged.Select(asset => FindBridge(asset.Factor)!.Name).Distinct().ToList();
            if (bridges.Count > 1)
            {
                yield return $"{lender.Member.Name} lists the tokens of {string.Join(" and ", bridges)}, but "
                    + $"attackers can pledge only one asset; {Remedy}";
            }
        }
    }

    /// <summary>Returns an error for each token whose symbol alone suggests that it fails with a bridge.</summary>
    private IEnumerable<string> CheckClaims()
    {
        var listings = Lenders.SelectMany(lender => lender.Book.Assets, (lender, asset) => (lender.Member, asset.Name));
        foreach (var (lender, symbol) in listings.DistinctBy(listing => AssetSymbols.Normalise(listing.Name)))
        {
            if (Assets.FindSuspected(symbol) is { } market && FindBridge(market) is { } bridge)
            {
                yield return $"{bridge.Name} backs {bridge.Asset}, but {lender.Name} lists {symbol}; give "
                    + $"{ShellCommand.Option("--follows", symbol, bridge.Asset!)} if it fails with the bridge, or else "
                    + ShellCommand.Option("--follows", symbol, symbol);
            }
        }
    }

    private IEnumerable<string> CheckRouters() =>
        from router in _routers.Except(Members.Where(m => m.IsVenue).Select(v => FindRouter(GetMarket(v), v.Chain)))
        select $"{router.Name} must be the only router of all venues of one asset on one chain, as lenders share it; "
            + "leave it out, or leave out the other venues and routers";

    private IEnumerable<string> CheckPools() =>
        from member in Members
        let first = Members.FirstOrDefault(member.IsSamePool)
        where first is not null && first.Name != member.Name
        select $"{first.Name} and {member.Name} are the same pool, whose depth would count twice; leave one out";

    /// <summary>Returns an error for each member that nothing would connect to.</summary>
    private IEnumerable<string> CheckUses()
    {
        foreach (var member in Members.Where(member => member.Book is null))
        {
            // An attacker also sells on chains that have no lender.
            var market = GetMarket(member);
            var isBridged = FindBridge(market) is not null;
            if (!Lenders.Any(lender => lender.Uses(market) && (isBridged || lender.Member.Chain == member.Chain)))
            {
                var use = member.IsBridge ? $"backs {member.Asset}" : $"trades {member.Asset} on {member.Chain}";
                yield return $"{member.Name} {use}, which matches no lender ({DescribeNearest(member)}); correct its "
                    + "asset or chain, or leave it out";
            }
        }

        foreach (var lender in Lenders.Where(lender => lender.Slots.Length == 0))
        {
            yield return $"every asset of {lender.Member.Name} follows USD, so no price can move; add a venue for "
                + "its collateral, or leave it out";
        }
    }

    private IEnumerable<string> CheckQuotes()
    {
        foreach (var venue in Members.Where(member => member.QuoteAsset is not null))
        {
            var market = Assets.GetMarket(venue.QuoteAsset!);
            if (FindBridge(market) is { } bridge)
            {
                yield return $"{venue.Name} pays in {venue.QuoteAsset}, which {bridge.Name} backs, so attackers could "
                    + $"not sell there; register or import it with --quote {ShellCommand.Quote(venue.Asset!)}, or "
                    + "leave it out";
            }
            else if (market != BookAsset.DollarFactor && !Markets.Contains(market) && !FactorNames.IsDollar(market))
            {
                yield return $"{venue.Name} pays in {venue.QuoteAsset}, which has no price, as neither "
                    + $"{Lenders[0].Member.Name} nor another lender holds it; correct its quote, or leave it out";
            }
        }
    }

    private string DescribeNearest(SystemMember member)
    {
        static IEnumerable<string> GetSymbols(SystemLender lender) => lender.Priced.Select(total => total.Asset.Name);

        var nearest = Lenders.OrderBy(lender => Suggestion.FindNearest(member.Asset!, GetSymbols(lender)) is null)
            .ThenBy(lender => lender.Member.Chain != member.Chain).First();
        return $"{nearest.Member.Name} on {nearest.Member.Chain} holds {string.Join(", ", GetSymbols(nearest))}";
    }
}
