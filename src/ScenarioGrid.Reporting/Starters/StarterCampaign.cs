using System.Globalization;
using System.Text.Json;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Positions;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Reporting.Starters;

/// <summary>Writes a first campaign for a lender's book, with a market, an oracle and a venue for each price factor.
/// </summary>
/// <remarks>The text marks every value that the files do not determine as assumed.</remarks>
public sealed class StarterCampaign
{
    /// <summary>The depth at 2 % as a share of the value that follows a factor (assumed).</summary>
    private const double DepthShare = 0.01;

    private const double MinDepth = 10_000;
    private const double MaxDepth = 20e6;

    /// <summary>The tolerated new bad debt as a share of all debt (assumed).</summary>
    private const double LimitShare = 0.01;

    /// <summary>The tail loss that one point of loan-to-value is worth, as a share of the debt (assumed).</summary>
    private const double LtvWorthShare = 0.0003;

    private readonly PositionBook _book;
    private readonly BookExposure _exposure;
    private readonly StarterFactor[] _factors;
    private readonly StarterFiles _files;

    private StarterCampaign(PositionBook book, BookExposure exposure, StarterFactor[] factors, StarterFiles files)
    {
        _book = book;
        _exposure = exposure;
        _factors = factors;
        _files = files;
    }

    /// <summary>Returns the text of the campaign, or null after reporting an error.</summary>
    /// <param name="book">The book, with one row per account.</param>
    /// <param name="files">The names of the input files, relative to the campaign.</param>
    /// <param name="marketsPath">The path from which to read the file of markets, or null if there is none.</param>
    /// <param name="problems">The collector of errors.</param>
    /// <exception cref="IOException">The file of markets cannot be read.</exception>
    public static string? Create(PositionBook book, StarterFiles files, string? marketsPath, DiagnosticBag problems)
    {
        ArgumentNullException.ThrowIfNull(files);
        ArgumentNullException.ThrowIfNull(problems);
        var exposure = new BookExposure(book);
        var markets = marketsPath is null ? [] : ReadMarkets(marketsPath, files.Markets!, problems);
        var factors = StarterFactor.Find(exposure.Assets, markets, problems);
        if (factors.Length == 0)
        {
            problems.Add(files.Assets, 1, 1, "NO_EFFECT", "every asset that an account holds follows USD, so no price "
                + "can move; in the column 'follows', give a factor of its own to each asset that may lose its peg");
        }

        return problems.HasErrors ? null : new StarterCampaign(book, exposure, factors, files).Format();
    }

    private static IReadOnlyList<SpecEntry> ReadMarkets(string path, string name, DiagnosticBag problems)
    {
        using var stream = File.OpenRead(path);
        var bytes = new byte[SpecText.MaxBytes + 1];
        var length = stream.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
        var root = SpecReader.Read(name, bytes.AsSpan(0, length), problems);
        if (GetChild(GetChild(root, "scenario"), "instances") is SpecMap { Entries.Count: > 0 } instances)
        {
            return instances.Entries;
        }

        if (root is not null)
        {
            problems.Add(root, "MISSING_KEY", "the file has no scenario.instances; write it with 'calibrate --out'");
        }

        return [];
    }

    private static SpecNode? GetChild(SpecNode? node, string key) =>
        node is SpecMap map && map.TryGet(key, out var child) ? child : null;

    private static string Quote(string text) =>
        SafeName.IsValid(text) && char.IsAsciiLetter(text[0]) ? text : JsonSerializer.Serialize(text);

    private static string FormatMap(IEnumerable<KeyValuePair<string, string>> pairs) =>
        $"{{{string.Join(", ", pairs.Select(pair => $"{Quote(pair.Key)}: {Quote(pair.Value)}"))}}}";

    private static string Dollars(double value) =>
        $"{QuantityFormat.Text(QuantityFormat.Rounded(value, 2), Count.Info)} USD";

    private string FormatFactor(StarterFactor factor)
    {
        var value = factor.Assets.Sum(total => total.Supplied + total.Borrowed);
        var depth = Dollars(Math.Clamp(DepthShare * value, MinDepth, MaxDepth));
        var links = $"chain: chain, market: {Quote(factor.Market)}";
        var venue = FindVenuePrice(factor) is null
            ? $"{{kind: aggregator-venue, {links}, depthAt2Percent: {depth}}}  # ASSUMED"
            : $"{{{links}, refillTime: 10m}}  # ASSUMED: the refill, and that liquidators use no other pool";
        return $$"""

                # {{Quote(factor.Name)}}: {{Dollars(value)}} of deposits and debt follow this price.
            {{FormatMarket(factor)}}
                {{factor.Prefix}}-feed: {kind: push-feed, {{links}}, heartbeat: 1h, deviation: 0.5 %}  # ASSUMED
                {{factor.Prefix}}-venue: {{venue}}
            """;
    }

    private double? FindVenuePrice(StarterFactor factor) =>
        _files.Imported is { } imported && imported.VenuePrices.TryGetValue(factor.Name, out var price) ? price : null;

    private string FormatMarket(StarterFactor factor)
    {
        var price = FindVenuePrice(factor) is { } venuePrice
            ? venuePrice.ToString("G12", CultureInfo.InvariantCulture) + " USD"
            : factor.Assets[0].Asset.Price.ToString("G6", CultureInfo.InvariantCulture) + " USD";
        var peg = $"spot: {price}, par: {price}, runSpeed: 0 /yr";
        return factor switch
        {
            { FittedMarket: { } name } => $"    # Its market, {Quote(name)}, is in the included file.",
            { Underlying: { } underlying } => $"    # ASSUMED from its name to be pegged to {Quote(underlying.Name)}.\n"
                + $"    {factor.Prefix}: {{kind: peg-market, underlying: {Quote(underlying.Market)}, {peg}}}",
            { IsDollarPeg: true } => "    # ASSUMED from its name to be pegged to the dollar.\n"
                + $"    {factor.Prefix}: {{kind: peg-market, {peg}}}",
            _ => $"    {factor.Prefix}: {{kind: merton-jump-market, spot: {price}, volatility: 80 %/yr}}  # ASSUMED",
        };
    }

    private static string FormatStress(StarterShock shock)
    {
        var factor = shock.Factor;
        var jump = $"name: {shock.Name}, shock: price-jump, market: {Quote(factor.Market)}, size: {shock.Size} %";
        var move = factor.IsPegged
            ? $"at: 12h, {jump}, fall: 2h, recovery: 0s"
            : $"at: 6h, {jump}, fall: 12h, recovery: 0s";
        var flight = $"name: {factor.Prefix}-flight, shock: liquidity-flight, venue: {factor.Prefix}-venue";
        return $"    - {{{move}}}\n    - {{at: 6h, {flight}, fraction: 50 %, halfLife: 2h}}";
    }

    private static string[] FormatOppositeMoves(IEnumerable<StarterShock> shocks)
    {
        string[] lines =
        [
            "assumptions:  # moves in the other direction, which also make accounts liquidatable",
            .. shocks.Where(shock => shock.OppositeSize is not null)
                .Select(shock => $"  {shock.Name}.size: [{shock.OppositeSize} %]"),
        ];
        return lines.Length > 1 ? lines : [];
    }

    private string Format()
    {
        var shocks = Array.ConvertAll(_factors, factor => StarterShock.Choose(_book, factor, _factors));
        string[] lines =
        [
            FormatHeader(), .. _factors.Select(FormatFactor), FormatLender(), .. FormatOptions(),
            .. FormatCorrelations(), "  stress:  # ASSUMED", .. shocks.Select(FormatStress),
            .. FormatOppositeMoves(shocks), FormatQuestion(), "",
        ];
        return string.Join('\n', lines).ReplaceLineEndings("\n");
    }

    private string FormatHeader()
    {
        var included = new[] { _files.Imported?.File, _files.Markets }.OfType<string>().Select(Quote).ToList();
        var include = included.Count > 0 ? $"include: [{string.Join(", ", included)}]\n" : "";
        return $$"""
            # yaml-language-server: $schema=./scenariogrid.schema.json
            # Replace every value that is marked ASSUMED. The depth of the venues usually matters most. To use quotes,
            # replace depthAt2Percent by, for example, depth: {file: quotes.csv, sell: WETH, buy: USDC}.
            version: 1
            campaign: {{_files.Imported?.CampaignName ?? "my-lender"}}
            description: >-
              Does the lender get through large price moves, and would a lower liquidation threshold help? This is a
              first draft, in which the depth of the venues, the oracles, the moves and the limit are ASSUMED.
            {{include}}seed: 1
            paths: 384
            scenario:
              horizon: 24h
              tick: 6m
              instances:
            {{FormatChain()}}
            """;
    }

    /// <summary>Returns a chain whose gas is paid in ETH, with a market for ETH if the book has none.</summary>
    private string FormatChain()
    {
        var ether = _factors.Where(factor => factor.Prefix.EndsWith("eth", StringComparison.Ordinal))
            .MinBy(factor => factor.Prefix.Length);
        var market = ether is null ? "gas-token" : Quote(ether.Market);
        var chain = $"    chain: {{kind: proof-of-stake-chain, market: {market}}}  # ASSUMED";
        return ether is null ? $"    gas-token: {{kind: gbm-market, spot: 3000 USD}}  # ASSUMED\n{chain}" : chain;
    }

    private string FormatLender()
    {
        var kind = _files.Imported is { } imported
            ? $"# Its rules and its book are in {imported.File}."
            : "kind: cdp-lending  # ASSUMED to follow Aave 3.6; set 'rules' for another version or for Morpho";
        var lender = $"""

                lending:
                  {kind}
                  chain: chain
                  oracles: {FormatSlots("feed")}
                  routers: {FormatSlots("venue")}  # where liquidators sell the collateral
                  policy: passive  # ASSUMED: borrowers do not defend their positions
            """;
        return _files.Imported is not null ? lender : $"""
            {lender}
                  positions:
                    file: {Quote(_files.Positions)}
                    assets: {Quote(_files.Assets)}
            """;
    }

    private string FormatSlots(string suffix) =>
        FormatMap(_factors.Select(factor => KeyValuePair.Create(factor.Name, $"{factor.Prefix}-{suffix}")));

    private IEnumerable<string> FormatOptions()
    {
        var options = _files.Options;
        var ignored = string.Join(", ", options.IgnoreColumns.Select(Quote));
        string?[] lines =
        [
            options.Columns.Count > 0 ? $"columns: {FormatMap(options.Columns)}" : null,
            options.AssetColumns.Count > 0 ? $"assetColumns: {FormatMap(options.AssetColumns)}" : null,
            options.IgnoreColumns.Count > 0 ? $"ignoreColumns: [{ignored}]" : null,
            options.Units == AmountUnits.Base ? "units: base" : null,
            options.Units == AmountUnits.Tokens ? "units: tokens" : null,
            options.AcceptUnderwater ? "acceptUnderwater: true" : null,
        ];
        return lines.OfType<string>().Select(line => $"        {line}");
    }

    private string[] FormatCorrelations()
    {
        var free = Array.FindAll(_factors, factor => !factor.IsPegged);
        var pairs =
            from first in free.Index()
            from second in free.Skip(first.Index + 1)
            where first.Item.FittedMarket is null || second.FittedMarket is null
            select $"    - {{between: [{Quote(first.Item.Market)}, {Quote(second.Market)}], correlation: 0.7}}";
        string[] lines = ["  correlations:  # ASSUMED", .. pairs];
        return lines.Length > 1 ? lines : [];
    }

    /// <summary>Returns the debt above collateral of the accounts that owe only dollars.</summary>
    /// <remarks>A volatile debt shrinks in a crash, so an allowance for it at today's price would hide new losses.
    /// </remarks>
    private double GetExistingDollarShortfall()
    {
        var prices = _book.GetPrices();
        bool IsDollar(Holding holding) => _book.Assets[holding.Asset].Factor == BookAsset.DollarFactor;
        return _book.Accounts.Where(account => account.Holdings.Where(holding => holding.Borrowed > 0).All(IsDollar))
            .Select(account => _book.Evaluate(account, prices)).Sum(value => Math.Max(value.Debt - value.Pledged, 0));
    }

    private string FormatQuestion()
    {
        var collateral = _factors.SelectMany(factor => factor.Assets).Where(total => total.Asset.Threshold > 0.05)
            .Where(total => total.Supplied > 0).MaxBy(total => total.Supplied);
        var cut = collateral is null ? null : Quote($"lending.assets.{collateral.Asset.Name}.thresholdCut");
        var sweep = cut is null ? "" : $$"""
            sweep:  # percentage points off the threshold of the largest volatile collateral
              {{cut}}: [0 %, 2 %, 5 %]
            current: {{{cut}}: 0 %}
            change:
              {{cut}}: {step: 3 points}  # ASSUMED: the largest cut in one proposal

            """;
        var worth = Dollars(Math.Max(1, LtvWorthShare * _exposure.Debt));
        var limit = Dollars(GetExistingDollarShortfall() + LimitShare * _exposure.Debt);
        return $"""
            {sweep}objectives:
              loss: minimise lending.badDebt.es99  # decides if a change is required
              ltv:
                maximise: lending.capitalEfficiency.mean
                worth: {worth} per point  # ASSUMED: 0.03 % of the debt
              disruption: minimise lending.liquidatableAtStart.mean
            limits:
              - lending.badDebt.p99 < {limit}  # ASSUMED: 1 % of the debt, plus any dollar debt already above collateral
            """;
    }
}
