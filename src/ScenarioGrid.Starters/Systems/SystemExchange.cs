using System.Text.RegularExpressions;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Kernel.Options;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Starters.Lending;
using ScenarioGrid.Starters.Options;
using ScenarioGrid.Starters.Perpetuals;
using static ScenarioGrid.Engine.Yaml.YamlText;

namespace ScenarioGrid.Starters.Systems;

/// <summary>An exchange of perpetuals or options in a <see cref="CoupledSystem"/>.</summary>
/// <remarks>It has mark prices of its own, and shares the markets and the routers with the lenders.</remarks>
internal sealed partial class SystemExchange : SystemProtocol
{
    private readonly ExchangeFactor[] _factors;

    /// <summary>The market of the token that it takes as margin, if there is one.</summary>
    private readonly string[] _collateral;

    public SystemExchange(SystemMember member, SystemAssets assets)
        : base(member)
    {
        _factors = ListFactors(member);
        Slots = Array.ConvertAll(_factors, factor => (factor.Name, assets.GetMarket(GetSymbol(factor))));
        _collateral = member.TakesTokens ? [assets.GetMarket(member.Asset!)] : [];
        Value = _factors.Sum(factor => factor.Interest.Total);
    }

    /// <summary>True if it lists options, whose auctions finish during a move that is not instant.</summary>
    public bool HasOptions => Member.HasSlot("surface");

    /// <summary>Its markets as assets. One whose price its snapshot does not show is an index that starts at 1.
    /// </summary>
    public IEnumerable<AssetExposure> Positions => _factors
        .Zip(Slots, (factor, slot) => SystemAssets.Describe(slot.Market, factor.Price, factor.Interest.Total))
        .Concat(_collateral.Select(market => SystemAssets.Describe(market, price: 1, value: 0)));

    /// <inheritdoc/>
    public override IEnumerable<string> Markets => base.Markets.Union(_collateral);

    /// <summary>Returns the symbols of the tokens whose prices an exchange needs.</summary>
    public static IEnumerable<string> ListSymbols(SystemMember member) =>
        ListFactors(member).Select(GetSymbol).Concat(member.TakesTokens ? [member.Asset!] : []);

    public OpenInterest GetInterest(string market) =>
        OpenInterest.Sum(_factors.Where((_, index) => Slots[index].Market == market).Select(factor => factor.Interest));

    /// <inheritdoc/>
    public override double GetValue(string market) => LendsAgainst(market) ? Value : GetInterest(market).Total;

    /// <inheritdoc/>
    public override bool LendsAgainst(string market) => _collateral.Contains(market);

    /// <summary>Returns the moves that harm accounts which gain in a crash and in a squeeze of all markets.</summary>
    /// <returns>For each case, the move of each market as a share of its assumed size.</returns>
    public IEnumerable<IEnumerable<(string Market, double Share)>> ListMovesApart()
    {
        var chosen = Member.Markets is { } book ? new ExchangeMoves(book, _factors).Choose() : [];
        return chosen.Select(shares => Slots.Select(slot => slot.Market).Zip(shares));
    }

    /// <inheritdoc/>
    public override void AddTo(CampaignWriter writer, SystemWiring wiring)
    {
        string GetFeed(string market) => $"mark-{wiring.GetFactor(market).Prefix}-{Member.Name}";
        foreach (var market in Slots.Select(slot => slot.Market).Distinct())
        {
            var feed = ExchangeInstances.FormatFeed(Quote(wiring.GetFactor(market).Market));
            writer.Instances.Add($"{GetFeed(market)}: {feed}");
        }

        var hasFactors = Member.Markets is not null;
        var surface = HasOptions ? $"surface: {AddSurface(writer, wiring)}" : null;
        var withdrawals = Member.LeavesUnset("withdrawingAccounts")
            && Member.Instance.Kind.Data.OfType<OptionDesk>().Any() ? OptionExchangeStarter.Withdrawals : null;
        var routers = Trades ? Connect("router", hasFactors, market => wiring.GetName("router", market, Member)) : null;
        var oracles = Connect("oracle", hasFactors, GetFeed);
        var pledged = _collateral.Select(market => $"\n  collateralOracle: {wiring.GetName("feed", market, Member)}, "
            + $"collateralRouter: {wiring.GetName("router", market, Member)}");
        writer.Instances.Add(Member.Format([surface, withdrawals, oracles, routers, .. pledged]));
        AddLimits(writer);
    }

    /// <inheritdoc/>
    public override bool NeedsOracle(StarterFactor factor, StarterFactor[] factors) =>
        LendsAgainst(factor.Name) && factor is { StatedOracle: null, IsEther: false, IsBitcoin: false };

    private static ExchangeFactor[] ListFactors(SystemMember member)
    {
        if (member.Markets is { } book)
        {
            return [.. ExchangeFactor.List(book, proposal: null).Where(f => f.Name != BookAsset.DollarFactor)];
        }

        var data = member.Instance.Kind.Data;
        if (data.OfType<OptionDesk>().FirstOrDefault()?.Holdings is { } desk)
        {
            return [new(member.Asset!, desk.Spot, new OpenInterest(desk.Notional / 2, desk.Notional / 2))];
        }

        if (data.OfType<MarginBook>().FirstOrDefault() is { } single)
        {
            return [new(member.Asset!, single.Markets[0].MarkPrice, OpenInterest.Sum(single.GetOpenInterests()))];
        }

        var size = Math.Max(member.GetValue("openInterest"), member.GetValue("pool"));
        return [new(member.Asset!, Price: 1, new OpenInterest(size, size))];
    }

    private static string GetSymbol(ExchangeFactor factor) => ContractSuffix().Replace(factor.Name, "");

    /// <summary>Matches what follows the token in the name of a contract, as in ETH-PERP and BTCUSDT.</summary>
    [GeneratedRegex("(?<=.{2})([-_]USD[CT]?|USDT|(?<=^BTC|^ETH)USDC?)?([-_]?PERP|[-_]SWAP)?$", RegexOptions.IgnoreCase)]
    private static partial Regex ContractSuffix();

    /// <summary>Returns the name of the registered surface of its underlying, or of one that it adds.</summary>
    private string AddSurface(CampaignWriter writer, SystemWiring wiring)
    {
        var factor = wiring.GetFactor(Slots[0].Market);
        if (wiring.System.FindSurface(factor.Name) is { } registered)
        {
            return registered.Name;
        }

        var name = $"surface-{Member.Name}";
        writer.Instances.Add(
            $"{name}: {{kind: volatility-surface, market: {Quote(factor.Market)}, interval: 1m}}  # ASSUMED");
        writer.Missing.Add(new MissingFact(
            $"the implied volatilities of {Member.Name}",
            $"Register a volatility-surface with quotes for {Member.Asset}, or add the quotes to {name}."));
        return name;
    }

    private void AddLimits(CampaignWriter writer)
    {
        var limits = new ExchangeLimits(Member.Name, OpenInterest.Sum(_factors.Select(f => f.Interest)).LargerSide);
        writer.Limits.Add(limits.LimitBadDebt(Member.GetValue("initialInsuranceFund")));
        if (Member.GetValue("initialBackstop") is > 0 and var backstop)
        {
            writer.Limits.Add(limits.LimitBackstopLoss(backstop));
        }

        var losses = ExchangeLimits.LossesPassedOn.Where(loss => Member.Instance.Kind.FindPort(loss) is not null);
        if (losses.Any())
        {
            limits.AddLossPassedOn(writer, $"{Member.Name}-passed-on", losses);
        }
    }
}
