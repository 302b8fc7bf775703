using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models;
using ScenarioGrid.Models.Lending;
using ScenarioGrid.Models.Lending.Parts;
using ScenarioGrid.Testing;

namespace ScenarioGrid.Tests.Models.Lending;

/// <summary>
/// A pooled lender with several assets, connected to perfect oracles and to pools of a constant depth.
/// </summary>
internal sealed class MultiAssetRig
{
    /// <summary>Price of every factor's token at the start. Only returns matter, so it is not the book's.</summary>
    public const double Spot = 50;

    /// <summary>
    /// The settings of the reference values: no interest, no limits on keepers and passive borrowers.
    /// </summary>
    private static readonly (string Name, double Value)[] Frictionless =
    [
        ("policy", 0), ("rateSlope", 0), ("rateSlopeHigh", 0), ("rateElasticity", 0), ("closeFactorFull", 0.5),
        ("protocolFee", 0), ("keeperMargin", 0), ("flashFee", 0), ("keeperLatency", 0), ("keeperCapital", 1e12),
        ("liquidationsPerBlock", 1e9), ("borrowBase", 0), ("borrowLow", 0), ("borrowHigh", 0), ("supplyLow", 0),
        ("supplyHigh", 0), ("reactionDelay", 0),
    ];

    private readonly Harness _harness;
    private readonly Dictionary<string, double> _totals = [];
    private readonly double[] _depths;

    /// <param name="book">The book.</param>
    /// <param name="ticks">The number of ticks after which open positions are valued.</param>
    /// <param name="settings">Parameter values in base units.</param>
    public MultiAssetRig(PositionBook book, int ticks, params (string Name, double Value)[] settings)
        : this(Specialise("cdp-lending", book), ticks, settings)
    {
    }

    public MultiAssetRig(ComponentKind kind, int ticks, params (string Name, double Value)[] settings)
    {
        Kind = kind;
        double[] values = [.. kind.Parameters.Select(parameter => parameter.Default)];
        foreach (var (name, value) in Frictionless.Where(setting => kind.IndexOf(setting.Name) >= 0).Concat(settings))
        {
            values[kind.IndexOf(name)] = value;
        }

        Lender = kind.Create(values);
        Loans = (Lender as MultiAssetCdpLending)?.MultiAssetLoans
            ?? ((MultiAssetCompoundLending)Lender).MultiAssetLoans;
        _harness = new Harness(Lender, seconds: 3600, count: ticks);
        _harness.Set(Loans.KeeperBidding.Keepers.Blocks, 1);
        _depths = [.. Loans.Book.Factors.Select(_ => 1e18)];
        foreach (var factor in Loans.Book.Factors)
        {
            var market = GetMarket(factor);
            _harness.Set(market.Sales.IsUp, 1).Set(market.Sales.Latency, 1).Set(market.Sales.Fill, 1);
            _harness.Set(market.Purchases.Fill, 1);
            SetPrice(factor, 1);
        }

        _harness.Start();
    }

    public ComponentKind Kind { get; }

    public Component Lender { get; }

    public MultiAssetLoans Loans { get; }

    /// <summary>The debt that keepers have repaid on the first path.</summary>
    public double Repaid => this["liquidated"] - this["badDebtRealised"];

    /// <summary>Returns the value of a port on the first path, or its sum over time if it is such a measure.</summary>
    public double this[string port] => _totals.TryGetValue(port, out var total) ? total : GetLane(port).Span[0];

    /// <summary>Returns a kind for a book in which each factor of the assets has an oracle and a venue.</summary>
    public static ComponentKind Specialise(string kind, PositionBook book, string? attackAsset = null)
    {
        var factors = book.Assets.Select(asset => asset.Factor).Distinct()
            .Where(name => name != BookAsset.DollarFactor);
        var priced = book with { Pricing = new FactorPricing([.. factors], attackAsset) };
        return BuiltInComponents.Catalog.Components[kind].WithData([priced]);
    }

    /// <summary>Creates the lender of the reference values, which halves debts and has ample cash.</summary>
    public static MultiAssetRig CreateReference(PositionBook book, int ticks, PairChoice choice = PairChoice.ProRata)
    {
        var kind = Specialise("cdp-lending", book);
        var cash = kind.Parameters.Where(parameter => parameter.Name.EndsWith(".cash", StringComparison.Ordinal))
            .Select(parameter => (parameter.Name, Quantity.None));
        return new MultiAssetRig(
            kind, ticks, [("rules", (int)LendingRules.Aave30), ("pairChoice", (int)choice), .. cash]);
    }

    public Lane GetLane(string port) => (Lane)Kind.FindPort(port)!.Read(Lender);

    public MultiAssetRig Set(string port, double value)
    {
        _harness.Set(GetLane(port), value);
        return this;
    }

    /// <summary>Sets the dollar reserve of a factor's pool, which the next change of its price applies.</summary>
    public MultiAssetRig SetDepth(string factor, double dollars)
    {
        _depths[Loans.Book.Factors.ToList().IndexOf(factor)] = dollars;
        return this;
    }

    /// <summary>Sets the market price and the oracle price of a factor, relative to the start.</summary>
    public MultiAssetRig SetPrice(string factor, double ratio, double? oracleRatio = null)
    {
        var market = GetMarket(factor);
        var price = Spot * ratio;
        var depth = _depths[Loans.Book.Factors.ToList().IndexOf(factor)];
        _harness.Set(market.OraclePrice, Spot * (oracleRatio ?? ratio)).Set(market.Valuation.NamedMarketPrice, price);
        _harness.Set(market.Sales.Spot, price).Set(market.Sales.Reserve, depth / price).Set(market.ReserveQuote, depth);
        _harness.Set(market.Sales.AveragePrice, price).Set(market.Purchases.AveragePrice, price);
        return this;
    }

    /// <summary>Moves the spot price of a factor's venue alone, relative to the start.</summary>
    public MultiAssetRig SetVenuePrice(string factor, double ratio)
    {
        _harness.Set(GetMarket(factor).Sales.Spot, Spot * ratio);
        return this;
    }

    public MultiAssetRig Step(int ticks = 1)
    {
        for (var tick = 0; tick < ticks; tick++)
        {
            _harness.Step();
            foreach (var port in Kind.Ports.Where(port => port.Aggregation == Aggregation.Total))
            {
                _totals[port.Name] = _totals.GetValueOrDefault(port.Name) + ((Lane)port.Read(Lender)).Span[0];
            }
        }

        return this;
    }

    private FactorMarket GetMarket(string factor) =>
        Loans.PriceFactors.Markets[Loans.Book.Factors.ToList().IndexOf(factor)];
}
