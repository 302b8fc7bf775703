using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Starters.Lending;
using ScenarioGrid.Starters.Perpetuals;
using static ScenarioGrid.Engine.Yaml.YamlText;

namespace ScenarioGrid.Starters.Systems;

/// <summary>The markets, chains, oracles, venues and routers that the protocols of a system share.</summary>
/// <remarks>
/// Each asset has one market. At each site it has one router, and one oracle for all lenders. A site is a chain, or a
/// protocol that is on none.
/// </remarks>
/// <param name="system">The instances.</param>
/// <param name="factors">The markets.</param>
/// <param name="question">The depths and the oracles that the user gives.</param>
internal sealed class SystemWiring(CoupledSystem system, StarterFactor[] factors, StarterQuestion question)
{
    private const string GasToken = "gas-token";

    private readonly Dictionary<string, StarterFactor> _byName = factors.ToDictionary(factor => factor.Name);
    private readonly ILookup<string, SystemProtocol> _bySite = system.Protocols.ToLookup(p => p.Member.Site);

    public CoupledSystem System => system;

    public StarterFactor[] Factors => factors;

    public StarterQuestion Question => question;

    private IEnumerable<string> Sites => system.Chains.Union(_bySite.Select(site => site.Key));

    private StarterFactor? Ether =>
        _byName.GetValueOrDefault("ETH") is { Price: >= FactorNames.MinMajorPrice } ether ? ether : null;

    public StarterFactor GetFactor(string market) => _byName[market];

    /// <summary>Returns the name of a market's feed or router at the site of a member.</summary>
    public string GetName(string role, string market, SystemMember member) =>
        FactorInstances.GetName(role, GetFactor(market), member.Site);

    /// <summary>Returns the names of all venues of a market, including the assumed ones.</summary>
    public IEnumerable<string> GetVenues(StarterFactor factor) =>
        Sites.SelectMany(site => GetVenues(factor, site)).Distinct();

    /// <summary>Returns the names of a market's venues at a site. One is assumed if its protocols have none.</summary>
    public List<string> GetVenues(StarterFactor factor, string site)
    {
        var venues = system.FindVenues(factor.Name, site).ConvertAll(venue => venue.Name);
        return venues.Count == 0 && IsSold(factor, site) ? [FactorInstances.GetName("venue", factor, site)] : venues;
    }

    /// <summary>Returns an error for each depth that the user gives in vain.</summary>
    public IEnumerable<string> CheckDepths() => question.Depths.Keys
        .Where(market => !Sites.Any(site => LacksDepth(GetFactor(market), site)))
        .Select(market => $"every protocol of {market} has a venue or a stated depth; leave out --depth {market}");

    /// <summary>Adds the markets, and then each site with its protocols.</summary>
    public void AddTo(CampaignWriter writer, SystemTheft[] thefts)
    {
        foreach (var factor in factors)
        {
            var isThin = factor.IsLongTail && system.Exchanges.Any(exchange => exchange.Uses(factor.Name));
            var market = new FactorInstances(factor, question, imported: null)
            {
                Volatility = isThin ? ExchangeInstances.LongTailVolatility : FactorInstances.MajorVolatility,
            };
            writer.Instances.AddRange(market.FormatMarket(Array.Find(thefts, t => t.Token == factor)?.Backing ?? []));
        }

        if (Ether is null && system.Chains.Count > 0)
        {
            writer.Instances.Add($"{GasToken}: {{kind: gbm-market, spot: 3000 USD}}  # ASSUMED");
        }

        writer.Correlations.AddRange(StarterCampaign.FormatCorrelations(factors));
        writer.Instances.AddRange(system.Members.Where(m => m.IsSurface || m is { IsVenue: true, Chain: null })
            .Select(FormatMarketUser));
        foreach (var site in Sites)
        {
            AddSite(writer, site);
        }
    }

    private void AddSite(CampaignWriter writer, string site)
    {
        writer.Instances.Add("");
        if (system.Chains.Contains(site))
        {
            var gas = Ether is null ? GasToken : Quote(Ether.Market);
            writer.Instances.Add(
                $"{site}: {{kind: proof-of-stake-chain, market: {gas}}}  # ASSUMED: Ethereum's blocks and gas prices");
        }

        foreach (var factor in factors)
        {
            writer.Instances.AddRange([.. FormatFeeds(factor, site), .. FormatVenues(factor, site)]);
            writer.Missing.AddRange(AskForDepth(factor, site));
        }

        foreach (var protocol in _bySite[site])
        {
            protocol.AddTo(writer, this);
        }
    }

    private IEnumerable<SystemProtocol> GetSellers(StarterFactor factor, string site) =>
        _bySite[site].Where(protocol => protocol.Trades && protocol.Uses(factor.Name));

    private bool IsSold(StarterFactor factor, string site) => GetSellers(factor, site).Any();

    private IEnumerable<SystemProtocol> GetLenders(StarterFactor factor, string site) =>
        GetSellers(factor, site).Where(protocol => protocol.LendsAgainst(factor.Name));

    private bool StatesDepth(StarterFactor factor, string site) =>
        system.FindHoldings(factor.Name, site) is [{ Asset.DepthAt2Percent: not null }, ..];

    private bool LacksDepth(StarterFactor factor, string site) =>
        IsSold(factor, site) && system.FindVenues(factor.Name, site).Count == 0 && !StatesDepth(factor, site);

    private IEnumerable<MissingFact> AskForDepth(StarterFactor factor, string site)
    {
        var market = factor.Name;
        var isMaterial = GetSellers(factor, site)
            .Any(seller => seller.GetValue(market) >= SystemProtocol.MaterialShare * seller.Value);
        if (isMaterial && LacksDepth(factor, site) && !question.Depths.ContainsKey(market))
        {
            var elsewhere = system.FindVenues(market) is [var other, ..] ? $" {other.Name} is on {other.Chain}." : "";
            yield return new MissingFact(
                $"the depth of {market} on {site}",
                $"Correct the guess in {GetVenues(factor, site)[0]}, register a venue, or give "
                    + $"{ShellCommand.Option("--depth", market, "AMOUNT")}.{elsewhere}");
        }
    }

    private bool NeedsFeed(StarterFactor factor, string site)
    {
        var ratePriced = factors.Where(other => other.PegTarget?.Name == factor.Name)
            .Where(other => other.Oracle.Type == OracleType.ExchangeRate);
        return GetLenders(factor, site).Any(lender => !lender.Member.IsMaker)
            || ratePriced.Any(other => GetLenders(other, site).Any() || NeedsFeed(other, site));
    }

    private FactorInstances Place(StarterFactor factor, string site, StarterQuestion terms) =>
        new(factor, terms, imported: null) { Chain = site, IsOffChain = !system.Chains.Contains(site) };

    private IEnumerable<string> FormatFeeds(StarterFactor factor, string site)
    {
        if (NeedsFeed(factor, site))
        {
            var feed = Place(factor, site, question).FormatOracle();
            yield return $"{FactorInstances.GetName("feed", factor, site)}: {feed}";
        }

        if (GetLenders(factor, site).Any(lender => lender.Member.IsMaker))
        {
            var delayed = Place(factor, site, question with { Protocol = LendingProtocol.Maker }).FormatOracle();
            yield return $"{FactorInstances.GetName("osm", factor, site)}: {delayed}";
        }
    }

    private IEnumerable<string> FormatVenues(StarterFactor factor, string site)
    {
        var venues = system.FindVenues(factor.Name, site);
        foreach (var venue in venues.Where(venue => venue.Chain is not null))
        {
            yield return FormatMarketUser(venue);
        }

        var router = FactorInstances.GetName("router", factor, site);
        var chain = system.Chains.Contains(site) ? site : null;
        var names = string.Join(", ", GetVenues(factor, site));
        if (system.FindRouter(factor.Name, site) is { } registered)
        {
            var all = registered.Venues.Count < venues.Count ? $"venues: [{names}]" : null;
            var placed = registered with { Name = router, Chain = chain };
            yield return placed.Format($"market: {Quote(factor.Market)}", all);
        }
        else if (IsSold(factor, site))
        {
            if (venues.Count == 0)
            {
                yield return $"{names}: {FormatAssumedVenue(factor, site)}";
            }

            var link = chain is null ? "" : $"chain: {chain}, ";
            yield return $"{router}: {{kind: optimal-router, {link}venues: [{names}]}}";
        }
    }

    private string FormatAssumedVenue(StarterFactor factor, string site)
    {
        // A guessed depth depends on the positions at this site alone.
        if (system.FindHoldings(factor.Name, site) is [_, ..] holdings)
        {
            var terms = StatesDepth(factor, site) ? new StarterQuestion() : question;
            return Place(factor with { Assets = holdings }, site, terms).FormatVenue();
        }

        var exchanges = GetSellers(factor, site).OfType<SystemExchange>();
        var interest = OpenInterest.Sum(exchanges.Select(exchange => exchange.GetInterest(factor.Name)));
        var depth = question.Depths.GetValueOrDefault(factor.Name);
        return ExchangeInstances.FormatBook(Place(factor, site, question).Links, interest, depth, factor.Price);
    }

    /// <summary>Returns the line of a registered venue or volatility surface.</summary>
    private string FormatMarketUser(SystemMember member)
    {
        List<string> settings = [$"market: {Quote(GetFactor(system.GetMarket(member)).Market)}"];
        List<string> assumed = [];
        if (member.Addresses.Count > 0 && member.LeavesUnset("refillTime"))
        {
            settings.Add(FactorInstances.PoolRefill);
            assumed.Add("the refill");
        }

        var paid = member.QuoteAsset is { } symbol ? _byName.GetValueOrDefault(system.Assets.GetMarket(symbol)) : null;
        if (paid is not null && member.HasSlot("quoteMarket"))
        {
            settings.Add($"quoteMarket: {Quote(paid.Market)}");
        }
        else if (paid is not null)
        {
            assumed.Add($"that its {member.QuoteAsset} keeps its dollar value");
        }

        return member.Format(settings) + (assumed.Count > 0 ? $"  # ASSUMED: {string.Join(", and ", assumed)}" : "");
    }
}
