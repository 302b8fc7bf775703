using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Kernel.MarketSnapshots;
using ScenarioGrid.Kernel.Positions;
using static ScenarioGrid.Starters.StarterYaml;

namespace ScenarioGrid.Starters.Systems;

/// <summary>Lenders, exchanges, funds, venues and bridges whose assets have been matched with each other.</summary>
/// <remarks>Data that contradict each other are an error. A member that nothing connects to is only left out.</remarks>
public sealed class CoupledSystem
{
    /// <summary>The largest ratio of two prices of one token. It allows for snapshots of different times.</summary>
    private const double MaxPriceRatio = 1.1;

    private readonly SystemMember[] _routers;
    private readonly ILookup<string, SystemMember> _byMarket;

    private CoupledSystem(IReadOnlyList<SystemMember> members, IReadOnlyDictionary<string, string> follows)
    {
        _routers = [.. members.Where(member => member.Venues.Count > 0)];
        Members = [.. members.Except(_routers)];
        Chains = [.. Members.Where(m => !m.IsFund).Select(m => m.Chain).OfType<string>().Distinct()
            .Order(StringComparer.Ordinal)];
        Assets = new SystemAssets(Members, follows);
        _byMarket = Members.Where(member => member.Asset is not null).ToLookup(GetMarket);
        string[] bridged = [.. Bridges.Select(GetMarket)];
        Lenders = [.. Members.Where(m => m.Book is not null).Select(m => new SystemLender(m, Assets, bridged))];
        Exchanges = [.. Members.Where(m => m.IsExchange).Select(m => new SystemExchange(m, Assets))];
        Protocols = [.. Lenders, .. Exchanges];
        Markets = [.. Protocols.SelectMany(protocol => protocol.Markets).Distinct()];
    }

    /// <summary>The names of the prices that move.</summary>
    public IReadOnlyList<string> Markets { get; }

    internal IReadOnlyList<SystemMember> Members { get; }

    /// <summary>The books of the lenders.</summary>
    public IReadOnlyList<PositionBook> Books => [.. Lenders.Select(lender => lender.Book)];

    internal SystemAssets Assets { get; }

    internal IReadOnlyList<SystemLender> Lenders { get; }

    internal IReadOnlyList<SystemExchange> Exchanges { get; }

    internal IReadOnlyList<SystemProtocol> Protocols { get; }

    /// <summary>True if any protocol gives credit against a token.</summary>
    internal bool Lends => Protocols.Any(protocol => protocol.Markets.Any(protocol.LendsAgainst));

    internal IReadOnlyList<string> Chains { get; }

    internal IEnumerable<SystemMember> Bridges => Members.Where(member => member.IsBridge);

    /// <summary>The members that are left out, and the relations that only the user knows.</summary>
    internal List<MissingFact> Unknowns { get; } = [];

    /// <summary>The positions of exchanges and funds in each market that no lender needs.</summary>
    internal AssetExposure[] Unlent
    {
        get
        {
            var tokens = Members.Where(member => member.HoldsToken)
                .Select(fund => SystemAssets.Describe(GetMarket(fund), price: 1, value: 0));
            var unlent = Exchanges.SelectMany(exchange => exchange.Positions).Concat(tokens)
                .Where(total => !Lenders.Any(lender => lender.Uses(total.Asset.Factor)));
            return [.. unlent.OrderBy(total => total.Asset.Price == 1).DistinctBy(total => total.Asset.Factor)];
        }
    }

    /// <summary>Matches the assets of the members. Returns null after adding a sentence for each error.</summary>
    /// <param name="members">The instances.</param>
    /// <param name="follows">The bridged token on which each symbol is a claim, or the symbol itself.</param>
    /// <param name="errors">The collector of errors.</param>
    public static CoupledSystem? Create(
        IReadOnlyList<SystemMember> members, IReadOnlyDictionary<string, string> follows, List<string> errors)
    {
        errors.AddRange(members.CountBy(member => member.Name).Where(name => name.Value > 1)
            .Select(name => $"two instances have the name {name.Key}; leave one out, or rename its folder"));
        if (errors.Count > 0)
        {
            return null;
        }

        // An exchange often has the name of its chain.
        var names = members.Select(member => member.Name).ToHashSet();
        SystemMember AvoidName(SystemMember member) =>
            member.Chain is { } chain && names.Contains(chain) ? member with { Chain = $"{chain}-chain" } : member;
        var kept = members.OrderBy(member => member.Name, StringComparer.Ordinal).Select(AvoidName).ToList();
        var omitted = kept.Select(Omission.CheckRole).OfType<Omission>().ToList();
        CoupledSystem system;
        int known;
        do
        {
            known = omitted.Count;
            system = new CoupledSystem([.. kept.ExceptBy(omitted.Select(o => o.Name), m => m.Name)], follows);
            omitted.AddRange(Omission.FindUnconnected(system));
        }
        while (omitted.Count > known);

        if (system.Protocols.Count == 0)
        {
            errors.Add("the system has no lender and no exchange; add one that has a book of positions");
            errors.AddRange(omitted.Where(o => o.IsProtocol).Select(o => $"{o.Name} {o.Reason}. {o.Remedy}"));
            return null;
        }

        errors.AddRange([.. system.CheckPrices(), .. system.CheckAddresses(), .. system.CheckBridges()]);
        errors.AddRange([.. system.CheckPools(), .. system.Assets.CheckFollows()]);
        system.Unknowns.AddRange([.. omitted.Select(item => item.ToFact()), .. system.AskForRelations()]);
        return errors.Count == 0 ? system : null;
    }

    /// <summary>Returns the market of a member's asset.</summary>
    internal string GetMarket(SystemMember member) => Assets.GetMarket(member.Asset!);

    internal SystemMember? FindBridge(string market) => _byMarket[market].FirstOrDefault(member => member.IsBridge);

    internal SystemMember? FindSurface(string market) => _byMarket[market].FirstOrDefault(member => member.IsSurface);

    /// <summary>Returns the venues of a market that serve one site, or all of them.</summary>
    internal List<SystemMember> FindVenues(string market, string? site = null) =>
        [.. _byMarket[market].Where(member => member.IsVenue && (site is null || member.Serves(site)))];

    /// <summary>Returns the registered router of a market at a site, or null.</summary>
    /// <remarks>It has all venues on that chain. It need not have those that are on no chain.</remarks>
    internal SystemMember? FindRouter(string market, string site)
    {
        var venues = FindVenues(market, site);
        var local = venues.Where(venue => venue.Chain is not null).Select(venue => venue.Name);
        return Array.Find(_routers, router => router.Serves(site) && !local.Except(router.Venues).Any()
            && !router.Venues.Except(venues.Select(venue => venue.Name)).Any());
    }

    /// <summary>Returns the registered routers that no site can use.</summary>
    internal IEnumerable<SystemMember> FindUnusedRouters()
    {
        var sites = Chains.Union(Protocols.Select(protocol => protocol.Member.Site));
        return _routers.Except(Markets.SelectMany(_ => sites, FindRouter).OfType<SystemMember>());
    }

    /// <summary>Returns what the lenders at a site hold of a market's assets, largest first.</summary>
    /// <remarks>Lenders on one chain share a venue, so each asset has the lowest depth that they state.</remarks>
    internal AssetExposure[] FindHoldings(string market, string site)
    {
        var held = Lenders.Where(lender => lender.Member.Site == site).SelectMany(lender => lender.Priced)
            .Where(total => total.Asset.Factor == market).ToList();
        var depths = held.ToLookup(t => AssetSymbols.Normalise(t.Asset.Name), t => t.Asset.DepthAt2Percent);
        BookAsset ShareDepth(BookAsset asset) =>
            asset with { DepthAt2Percent = depths[AssetSymbols.Normalise(asset.Name)].Min() };
        return [.. held.OrderByDescending(total => total.Supplied + total.Borrowed)
            .Select(total => total with { Asset = ShareDepth(total.Asset) })];
    }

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

    /// <summary>Asks about tokens whose symbol alone suggests that they fail with a bridge, and about chains.</summary>
    private IEnumerable<MissingFact> AskForRelations()
    {
        var listings = Lenders.SelectMany(lender => lender.Book.Assets, (lender, asset) => (lender.Member, asset.Name));
        foreach (var (lender, symbol) in listings.DistinctBy(listing => AssetSymbols.Normalise(listing.Name)))
        {
            if (Assets.FindSuspected(symbol) is { } market && FindBridge(market) is { } bridge)
            {
                yield return new MissingFact(
                    $"whether {symbol} fails with {bridge.Name}",
                    $"{bridge.Name} backs {bridge.Asset}, but {lender.Name} lists {symbol}. Give "
                        + $"{ShellCommand.Option("--follows", symbol, bridge.Asset!)} if it does, or else "
                        + $"{ShellCommand.Option("--follows", symbol, symbol)}.");
            }
        }

        foreach (var lender in Lenders.Select(lender => lender.Member).Where(lender => lender.Chain is null))
        {
            yield return new MissingFact($"the chain of {lender.Name}", "Push it again with --chain NAME.");
        }
    }

    private IEnumerable<string> CheckPools() =>
        from member in Members
        let first = Members.FirstOrDefault(member.IsSamePool)
        where first is not null && first.Name != member.Name
        select $"{first.Name} and {member.Name} are the same pool, whose depth would count twice; leave one out";
}
