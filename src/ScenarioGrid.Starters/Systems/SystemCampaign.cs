using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Starters.Lending;
using static ScenarioGrid.Engine.Yaml.YamlText;
using static ScenarioGrid.Starters.StarterYaml;

namespace ScenarioGrid.Starters.Systems;

/// <summary>The writer of a first campaign for a <see cref="CoupledSystem"/>.</summary>
/// <remarks>Each asset has one market. On each chain it has one oracle and one router, which all lenders share.
/// </remarks>
public sealed class SystemCampaign
{
    /// <summary>The included file that defines the members which are not registered.</summary>
    public const string InstancesFile = "system.yaml";

    /// <summary>The share of a loss limit that further claims on a stolen token may add to it (assumed).</summary>
    private const double UnsimulatedShare = 0.1;

    private readonly CoupledSystem _system;
    private readonly StarterFactor[] _factors;
    private readonly StarterQuestion _question;
    private readonly SystemTheft[] _thefts;
    private readonly string[] _chains;

    private SystemCampaign(CoupledSystem system, StarterFactor[] factors, StarterQuestion question)
    {
        _system = system;
        _question = question;
        _chains = [.. system.Members.Select(member => member.Chain).Distinct().Order(StringComparer.Ordinal)];

        // An oracle that ignores the market lets stolen tokens borrow most.
        var bridged = system.Bridges.Select(system.GetMarket).ToList();
        _factors = Array.ConvertAll(factors, factor => bridged.Contains(factor.Name)
            ? factor with { StatedOracle = factor.StatedOracle ?? new AssetOracle(OracleType.ExchangeRate) }
            : factor);
        _thefts = [.. system.Bridges.Select(CreateTheft)];
    }

    /// <summary>Returns the text of the campaign, or null after adding a sentence for each error.</summary>
    /// <param name="system">The instances.</param>
    /// <param name="catalog">The available kinds.</param>
    /// <param name="question">The depths and the oracles that the user gives.</param>
    /// <param name="markets">The path of a file of markets and its name in the campaign, or null.</param>
    /// <param name="errors">The collector of errors.</param>
    /// <param name="missing">The collector of the options without which the campaign cannot pass.</param>
    /// <exception cref="IOException">The file of markets cannot be read.</exception>
    public static string? Create(
        CoupledSystem system, ComponentCatalog catalog, StarterQuestion question, (string Path, string Name)? markets,
        List<string> errors, MissingOptions? missing = null)
    {
        var problems = new DiagnosticBag();
        var fitted = markets is { } file ? StarterCampaign.ReadMarkets(file.Path, file.Name, problems) : [];
        var factors = system.Assets.FindFactors(system.Lenders, question.Oracles, fitted, problems);
        var campaign = new SystemCampaign(system, factors, question);
        errors.AddRange(problems.Sorted().Select(problem => problem.Message));
        errors.AddRange(factors.Select(StarterCampaign.CheckOracle).OfType<string>());
        errors.AddRange([.. system.CheckDepths(question.Depths), .. campaign.FindObstacles()]);
        missing ??= new MissingOptions();
        campaign.Report(missing);
        return errors.Count == 0 ? campaign.Format(markets?.Name, missing, catalog) : null;
    }

    /// <summary>Returns a limit for each further claim on a stolen token, as attackers pledge only one.</summary>
    private static IEnumerable<StarterLimit> LimitFurtherClaims(SystemLender lender)
    {
        var perClaim = UnsimulatedShare * lender.LossLimit / Math.Max(lender.Bridged.Length - 1, 1);
        return lender.Bridged.Skip(1).Select(asset => new StarterLimit(
            $"{lender.Member.Name}.openCredit.{asset.Name}", $"< {Dollars(perClaim)}",
            "ASSUMED: what an attacker may borrow in addition"));
    }

    private LendingLimits CreateRule(SystemLender lender) => new(lender.Member.Name, lender.Book, _question);

    private IEnumerable<string> FormatLimits(SystemLender lender)
    {
        var rule = CreateRule(lender);
        var limits = rule.LimitFailureLosses().Prepend(rule.LimitBadDebt(lender.Member.GetValue("initialBadDebt")));
        return limits.Concat(LimitFurtherClaims(lender)).Select(limit => limit.Line);
    }

    /// <summary>Reports the unknown oracles of large collaterals, and the unaccepted failure losses.</summary>
    private void Report(MissingOptions missing)
    {
        static bool IsLarge(SystemLender lender, StarterFactor factor) => lender.LossLimit < lender.Priced
            .Where(total => total.Asset.Factor == factor.Name)
            .Where(total => lender.Book.IsCollateral(lender.Book.IndexOfAsset(total.Asset.Name)))
            .Sum(total => total.Supplied);
        bool IsNeeded(StarterFactor factor) => _system.Lenders.Any(
            lender => IsLarge(lender, factor) && factor.LacksOracle(_factors, lender.Member.IsMorpho, lookAlikes: []));
        foreach (var factor in _factors.Where(IsNeeded))
        {
            missing.AddOracle(factor.Name);
        }

        foreach (var lender in _system.Lenders)
        {
            CreateRule(lender).ReportUnaccepted(missing);
        }
    }

    private StarterAttack[] FindAttacks(SystemLender lender) =>
        StarterAttack.Find(lender.Book, lender.Restrict(_factors).Where(f => f.Assets.Count > 0), _question);

    private BookAsset? FindPledged(SystemLender lender) =>
        lender.Bridged.FirstOrDefault() ?? FindAttacks(lender).FirstOrDefault()?.Asset;

    /// <summary>Returns the attack on an oracle that can stay above the market, if a lender has one.</summary>
    private IEnumerable<string> FormatAttack(SystemLender lender) =>
        from attack in FindAttacks(lender)
        where attack.Asset.Factor == FindPledged(lender)!.Factor
        let name = lender.Member.Name
        let router = FactorInstances.GetName("router", attack.Factor, lender.Member.Chain)
        select $"    - {{at: 6h, name: {name}-stale, attack: stale-price-borrow, lending: {name}, venue: {router}}}";

    private IEnumerable<string> FindObstacles()
    {
        foreach (var theft in _thefts.Where(theft => theft.Token.FittedMarket is not null))
        {
            yield return $"the price of {theft.Token.Name} must follow its backing by {theft.Bridge.Name}; remove it "
                + "from the file of markets";
        }

        foreach (var lender in _system.Lenders.Where(lender => lender.Slots.Length > 1).Select(l => l.Member)
            .Where(lender => !lender.HasFactors))
        {
            yield return $"{lender.Name} can have one moving price, but its assets need several; leave it out";
        }

        var taken = _factors.Select(factor => factor.Market).Concat(_chains);
        foreach (var name in _system.Members.Select(member => member.Name).Intersect(taken))
        {
            yield return $"{name} is also the name of a market or a chain; give the instance another name";
        }
    }

    private StarterFactor GetFactor(string market) => _factors.First(factor => factor.Name == market);

    private SystemTheft CreateTheft(SystemMember bridge)
    {
        var market = _system.GetMarket(bridge);
        return new SystemTheft(bridge, GetFactor(market), [.. _system.Lenders.Where(lender => lender.Uses(market))]);
    }

    private IEnumerable<SystemLender> GetLenders(string chain) => _system.Lenders.Where(l => l.Member.Chain == chain);

    private bool IsSold(StarterFactor factor, string chain) => GetLenders(chain).Any(l => l.Uses(factor.Name));

    private bool NeedsFeed(StarterFactor factor, string chain)
    {
        var ratePriced = _factors.Where(other => other.PegTarget?.Name == factor.Name)
            .Where(other => other.Oracle.Type == OracleType.ExchangeRate);
        return GetLenders(chain).Any(lender => lender.Uses(factor.Name) && !lender.Member.IsMaker)
            || ratePriced.Any(other => IsSold(other, chain) || NeedsFeed(other, chain));
    }

    /// <summary>Returns the names of a factor's venues on a chain. One is assumed if lenders have none.</summary>
    private List<string> GetVenues(StarterFactor factor, string chain)
    {
        var venues = _system.FindVenues(factor.Name, chain).ConvertAll(venue => venue.Name);
        return venues.Count == 0 && IsSold(factor, chain) ? [FactorInstances.GetName("venue", factor, chain)] : venues;
    }

    private IEnumerable<string> GetVenues(StarterFactor factor) => _chains.SelectMany(c => GetVenues(factor, c));

    private string Format(string? markets, MissingOptions missing, ComponentCatalog catalog)
    {
        var cases = new SystemCases(_system.Lenders, _factors, _thefts);
        var bridges = _thefts.SelectMany(theft => theft.FormatInstances(GetVenues(theft.Token)));
        var instances = FormatMarkets().Concat(_chains.SelectMany(FormatChain)).Concat(bridges);

        List<string> lines = [FormatHeader(markets), .. instances.Select(line => $"    {line}".TrimEnd())];
        lines.AddRange([.. StarterCampaign.FormatCorrelations(_factors), "  stress:  # ASSUMED"]);
        lines.AddRange(_thefts.SelectMany(theft => theft.FormatStress()));
        lines.AddRange(cases.Shocks.Select(shock => shock.Format()));
        lines.AddRange(_factors.SelectMany(f => GetVenues(f)).Select(v => StarterShock.FormatFlight(v, v)));
        lines.AddRange([.. _system.Lenders.SelectMany(FormatAttack), .. cases.Format()]);
        lines.AddRange([.. FormatQuestion(catalog), .. missing.Section, ""]);
        return string.Join('\n', lines).ReplaceLineEndings("\n");
    }

    private string FormatHeader(string? markets)
    {
        var own = _system.Members.Any(member => member.RegisteredName is null) ? InstancesFile : null;
        var files = string.Join(", ", new[] { own, markets }.OfType<string>().Select(Quote));
        var theft = string.Concat(_thefts.Select(theft => $"a theft from {theft.Bridge.Name} and "));
        var description = $"Do the lenders get through {theft}large price moves while they share their venues? "
            + "Borrowers are assumed not to defend their positions, unless a snapshot sets their policy.";
        return $"""
            # yaml-language-server: $schema=./scenariogrid.schema.json
            # Replace every value that is marked ASSUMED.
            version: 1
            campaign: my-system
            draft: true  # Delete this line when the values are your own.
            description: {Quote(description)}
            {(files.Length > 0 ? $"include: [{files}]\n" : "")}seed: 1
            paths: 256
            scenario:
              horizon: 24h
              tick: 6m
              instances:
            """;
    }

    private IEnumerable<string> FormatMarkets()
    {
        var markets = _factors.SelectMany(factor => new FactorInstances(factor, _question, imported: null)
            .FormatMarket(Array.Find(_thefts, theft => theft.Token == factor)?.FormatBacking() ?? []));
        return _system.Markets.Contains("ETH")
            ? markets
            : markets.Append("gas-token: {kind: gbm-market, spot: 3000 USD}  # ASSUMED");
    }

    private IEnumerable<string> FormatChain(string chain)
    {
        var gas = _system.Markets.Contains("ETH") ? Quote(GetFactor("ETH").Market) : "gas-token";
        return
        [
            "", $"{chain}: {{kind: proof-of-stake-chain, market: {gas}}}  # ASSUMED: Ethereum's blocks and gas prices",
            .. _factors.SelectMany(factor => FormatFactor(factor, chain)), .. GetLenders(chain).Select(FormatLender),
        ];
    }

    private IEnumerable<string> FormatFactor(StarterFactor factor, string chain)
    {
        // A guessed depth depends on the holdings on this chain alone.
        var local = factor with { Assets = _system.FindHoldings(factor.Name, chain) };
        var depths = _question.Depths.Where(depth => !_system.StatesDepth(depth.Key, chain)).ToDictionary();
        var instances = new FactorInstances(local, _question with { Depths = depths }, null) { Chain = chain };
        if (NeedsFeed(factor, chain))
        {
            yield return $"{FactorInstances.GetName("feed", factor, chain)}: {instances.FormatOracle()}";
        }

        if (GetLenders(chain).Any(lender => lender.Uses(factor.Name) && lender.Member.IsMaker))
        {
            var question = _question with { Protocol = LendingProtocol.Maker };
            var delayed = new FactorInstances(local, question, imported: null) { Chain = chain };
            yield return $"{FactorInstances.GetName("osm", factor, chain)}: {delayed.FormatOracle()}";
        }

        var venues = _system.FindVenues(factor.Name, chain);
        foreach (var venue in venues)
        {
            yield return FormatVenue(venue, factor);
        }

        var router = FactorInstances.GetName("router", factor, chain);
        if (_system.FindRouter(factor.Name, chain) is { } registered)
        {
            yield return (registered with { Name = router, Chain = chain }).Format($"market: {Quote(factor.Market)}");
        }
        else if (IsSold(factor, chain))
        {
            var names = string.Join(", ", GetVenues(factor, chain));
            if (venues.Count == 0)
            {
                yield return $"{names}: {instances.FormatVenue()}";
            }

            yield return $"{router}: {{kind: optimal-router, chain: {chain}, venues: [{names}]}}";
        }
    }

    private string FormatVenue(SystemMember venue, StarterFactor factor)
    {
        List<string> settings = [$"market: {Quote(factor.Market)}"];
        List<string> assumed = [];
        if (venue.Addresses.Count > 0 && venue.LeavesUnset("refillTime"))
        {
            settings.Add(FactorInstances.PoolRefill);
            assumed.Add("the refill");
        }

        var quote = venue.QuoteAsset is { } symbol ? _system.Assets.GetMarket(symbol) : null;
        var paid = Array.Find(_factors, other => other.Name == quote);
        if (paid is not null && venue.HasSlot("quoteMarket"))
        {
            settings.Add($"quoteMarket: {Quote(paid.Market)}");
        }
        else if (paid is not null)
        {
            assumed.Add($"that its {venue.QuoteAsset} keeps its dollar value");
        }

        return venue.Format(settings) + (assumed.Count > 0 ? $"  # ASSUMED: {string.Join(", and ", assumed)}" : "");
    }

    private string FormatLender(SystemLender lender)
    {
        const string Break = "\n      ";
        var member = lender.Member;
        var hasFactors = member.HasFactors;
        string Name(string role, string market) => FactorInstances.GetName(role, GetFactor(market), member.Chain);
        string Connect(string key, string role) => hasFactors
            ? $"{key}s: {FlowMap(lender.Slots.Select(slot => $"{Quote(slot.Key)}: {Name(role, slot.Market)}"))}"
            : $"{key}: {Name(role, lender.Slots[0].Market)}";

        var pledged = hasFactors && FindPledged(lender) is { } asset ? $"attackAsset: {Quote(asset.Name)}" : null;
        var policy = member.LeavesUnset("policy") ? "policy: passive" : null;
        var oracles = Break + Connect("oracle", member.IsMaker ? "osm" : "feed");
        return member.Format(policy, pledged, oracles, Break + Connect("router", "router"))
            .Replace(" " + Break, Break, StringComparison.Ordinal);
    }

    private IEnumerable<string> FormatQuestion(ComponentCatalog catalog)
    {
        var losses = string.Join(" + ", _system.Lenders.Select(lender => $"{lender.Member.Name}.badDebt"));
        var others = _thefts.Select(theft => theft.Sale).Select(sale =>
            $"  {sale}-venues: {{report: {sale}.liquidityLoss.mean}}\n"
            + $"  {sale}-holders: {{report: {sale}.holderLoss.mean}}");
        return
        [
            "measures:", $"  totalBadDebt: {losses}", "objectives:", "  loss: minimise totalBadDebt.es95", .. others,
            "limits:", .. _system.Lenders.SelectMany(FormatLimits),
            .. _thefts.SelectMany(theft => theft.ListLimits(catalog)).Select(limit => limit.Line),
        ];
    }
}
