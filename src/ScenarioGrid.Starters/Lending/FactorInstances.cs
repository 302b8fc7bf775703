using System.Globalization;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Kernel.Positions;
using static ScenarioGrid.Engine.Yaml.YamlText;
using static ScenarioGrid.Starters.StarterYaml;

namespace ScenarioGrid.Starters.Lending;

/// <summary>The market, the oracle and the venue of one price factor in a <see cref="StarterCampaign"/>.</summary>
/// <param name="factor">The factor.</param>
/// <param name="question">The protocol, and the depths that the user gives.</param>
/// <param name="imported">The imported lender, or null.</param>
internal sealed class FactorInstances(StarterFactor factor, StarterQuestion question, ImportedLender? imported)
{
    /// <summary>The setting for the time in which arbitrage refills an imported pool (assumed).</summary>
    public const string PoolRefill = "refillTime: 10m";

    /// <summary>The volatility of Ether and Bitcoin (assumed).</summary>
    public const string MajorVolatility = "80 %/yr";

    /// <summary>The depth at 2 % as a share of the value that follows a factor (assumed).</summary>
    private const double DepthShare = 0.01;

    private const double MinDepth = 10_000;
    private const double MaxDepth = 20e6;

    /// <summary>The depth of a stablecoin in which the other depths are quoted (assumed).</summary>
    private const double QuoteTokenDepth = 100e6;

    /// <summary>The source of the depths of ETH and BTC. The data is in github.com/xenophonlabs/crvUSDrisk.</summary>
    private const string DepthSource = "aggregator quotes on Ethereum, 20 November 2023";

    private const double EtherDepth = 26e6;
    private const double BitcoinDepth = 7e6;
    private const long EthereumChainId = 1;

    /// <summary>The sales of stETH that lowered its price by 1 % on Curve in May and June 2022.</summary>
    private const double StakedEtherImpactTokens = 170_000;

    private double Value => factor.Assets.Sum(total => total.Supplied + total.Borrowed);

    /// <summary>The name of the chain in a campaign with several, or null.</summary>
    public string? Chain { get; init; }

    /// <summary>True if <see cref="Chain"/> is only part of the names, because the protocol is on no chain.</summary>
    public bool IsOffChain { get; init; }

    /// <summary>The volatility of a market that is neither fitted nor pegged (assumed).</summary>
    public string Volatility { get; init; } = MajorVolatility;

    /// <summary>The slots of its oracle and its venue.</summary>
    public string Links => (IsOffChain ? "" : $"chain: {Chain ?? "chain"}, ") + $"market: {Quote(factor.Market)}";

    private double? VenuePrice =>
        imported is not null && imported.VenuePrices.TryGetValue(factor.Name, out var price) ? price : null;

    /// <summary>The measured depth at 2 % on Ethereum, which is known for the major tokens only.</summary>
    private double? MajorDepth => factor switch
    {
        { IsEther: true } => EtherDepth,
        { IsBitcoin: true } => BitcoinDepth,
        _ => null,
    };

    /// <summary>Returns the lines of the instances, after an empty line.</summary>
    public IEnumerable<string> Format() =>
    [
        "",
        $"# {Quote(factor.Name)}: {Dollars(Value)} of deposits and debt follow this price.",
        .. FormatMarket(),
        $"{factor.Prefix}-feed: {FormatOracle()}",
        $"{factor.Prefix}-venue: {FormatVenue()}",
    ];

    /// <summary>Returns the name of a factor's feed, venue or router on one of several chains.</summary>
    public static string GetName(string role, StarterFactor factor, string? chain) =>
        chain is null ? $"{factor.Prefix}-{role}" : $"{role}-{factor.Prefix}-{chain}";

    /// <summary>Returns the lines of the market, which has further settings of the form "key: value".</summary>
    public IEnumerable<string> FormatMarket(params string[] further)
    {
        List<string> settings = [];
        if (factor.FittedMarket is { } name)
        {
            yield return $"# Its market, {Quote(name)}, is in the included file.";
        }
        else
        {
            settings.Add(FormatPriceProcess());
        }

        if (factor.FittedMarket is null && MajorDepth is null)
        {
            yield return $"# ASSUMED to be {factor.Peg.Description}.";
            if (factor.Peg.IsWeak)
            {
                yield return "# The evidence is weak. Check this market, or name another factor in 'follows'.";
            }
        }

        // The starter does not override a choice in the file of markets.
        if (factor.FittedKeys.Contains("assetClass"))
        {
            yield break;
        }

        settings.AddRange([$"assetClass: {factor.AssetClass}", .. further]);
        var needsImpact = factor.AppearsPegged && !factor.FittedKeys.Any(key => key is "impactDepth" or "feedback");
        if (needsImpact && FactorNames.IsStakedEther(factor.Name))
        {
            settings.Add($"impactDepth: {Dollars(StakedEtherImpactTokens * factor.Price)}");
            yield return "# Sales of 170k tokens lower the price by 1 %, as on Curve in May and June 2022.";
        }
        else if (needsImpact)
        {
            yield return "# Sales do not move this price until you add impactDepth, the sales that lower it by 1 %.";
        }

        yield return $"{Quote(factor.Market)}: {{{string.Join(", ", settings)}}}  # ASSUMED";
    }

    private string FormatPriceProcess()
    {
        var price = VenuePrice is { } venuePrice
            ? ExactDollars(venuePrice)
            : factor.Price.ToString("G6", CultureInfo.InvariantCulture) + " USD";
        var peg = $"spot: {price}, par: {price}, runSpeed: 0 /yr";
        return factor switch
        {
            { Underlying: { } underlying } => $"kind: peg-market, underlying: {Quote(underlying.Market)}, {peg}",
            { IsPegged: true } => $"kind: peg-market, {peg}",
            _ => $"kind: merton-jump-market, spot: {price}, volatility: {Volatility}",
        };
    }

    public string FormatOracle()
    {
        var oracle = factor.Oracle;
        var market = $"market: {Quote(factor.Market)}";
        var underlying = factor.PegTarget is { } other ? $", underlying: {GetName("feed", other, Chain)}" : "";
        var updates = question.Protocol == LendingProtocol.Maker ? "osmDelay: 1h" : "heartbeat: 1h, deviation: 0.5 %";
        var feed = $"kind: push-feed, {Links}, {updates}";
        return oracle.Type switch
        {
            OracleType.Fixed => $"{{kind: fixed-price-oracle, {market}}}",
            OracleType.ExchangeRate => $"{{kind: exchange-rate-oracle, {market}{underlying}}}",
            OracleType.Floor => $"{{{feed}, minAnswer: {ExactDollars(oracle.MinPrice)}}}  # ASSUMED: the updates",
            _ => $"{{{feed}}}  # ASSUMED",
        };
    }

    public string FormatVenue()
    {
        if (VenuePrice is not null)
        {
            return $"{{{Links}, {PoolRefill}}}  # ASSUMED: the refill, and that liquidators use no other pool";
        }

        var venue = $"kind: aggregator-venue, {Links}";
        if (question.Depths.TryGetValue(factor.Name, out var given))
        {
            return $"{{{venue}, {FormatDepth(given)}}}";
        }

        if (factor.Assets[0].Asset is { DepthAt2Percent: { } known } sold)
        {
            var stated = ExactDollars(known);
            return $"{{{venue}, depthAt2Percent: {stated}}}  # that of {Quote(sold.Name)} in the file of assets";
        }

        if (factor is { FileFactor: BookAsset.DollarFactor, Name: "USDC" or "USDT" })
        {
            return $"{{{venue}, depthAt2Percent: {Dollars(QuoteTokenDepth)}}}  # ASSUMED: other tokens are sold for it";
        }

        var guess = Math.Clamp(DepthShare * Value, MinDepth, MaxDepth);
        var isOnEthereum = imported is null or { ChainId: EthereumChainId } && Chain is null or "ethereum";
        return MajorDepth is { } depth && isOnEthereum
            ? $"{{{venue}, depthAt2Percent: {Dollars(depth)}}}  # ASSUMED: {DepthSource}"
            : $"{{{venue}, depthAt2Percent: {Dollars(guess)}}}  # ASSUMED: a guess from the size of the book";
    }

    private string FormatDepth(StarterDepth depth)
    {
        var sold = factor.Assets.FirstOrDefault(total => total.Asset.Name == depth.Pair?.Sell) ?? factor.Assets[0];
        return depth.Format(sold.Asset.Price);
    }
}
