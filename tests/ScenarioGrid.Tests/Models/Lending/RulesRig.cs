using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models;
using ScenarioGrid.Models.Lending;
using ScenarioGrid.Models.Lending.Parts;
using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Testing;

namespace ScenarioGrid.Tests.Models.Lending;

/// <summary>The two components that implement cdp-lending.</summary>
public enum LenderForm
{
    OnePair,
    SeveralAssets,
}

/// <summary>
/// Either form of cdp-lending with the protocol's default terms, passive borrowers, unconstrained keepers, no interest
/// and very deep venues. A tick is one block of 12 seconds unless a test sets its length.
/// </summary>
internal sealed class RulesRig
{
    private const double Spot = 2000;
    private const double Depth = 1e20;

    private static readonly (string Name, double Value)[] Frictionless =
    [
        ("policy", 0), ("rateSlope", 0), ("rateSlopeHigh", 0), ("rateElasticity", 0), ("keeperMargin", 0),
        ("flashFee", 0), ("keeperLatency", 0), ("keeperCapital", 1e12), ("liquidationsPerBlock", 1e9),
        ("reactionDelay", 0),
    ];

    private readonly ComponentKind _kind;
    private readonly Component _lender;
    private readonly Harness _harness;
    private readonly Dictionary<string, double> _totals = [];

    /// <param name="form">The component. The form with one pair needs a collateral that costs 2,000 USD.</param>
    /// <param name="book">The book.</param>
    /// <param name="settings">Parameter values in base units.</param>
    /// <param name="seconds">The length of a tick.</param>
    public RulesRig(LenderForm form, PositionBook book, (string Name, double Value)[] settings, double seconds = 12)
    {
        _kind = form == LenderForm.OnePair
            ? BuiltInComponents.Catalog.Components["cdp-lending"].WithData([book])
            : MultiAssetRig.Specialise("cdp-lending", book, attackAsset: book.Assets[0].Name);
        double[] values = [.. _kind.Parameters.Select(parameter => parameter.Default)];
        foreach (var (name, value) in Frictionless.Concat(settings))
        {
            values[_kind.IndexOf(name)] = value;
        }

        _lender = _kind.Create(values);
        _harness = new Harness(_lender, seconds: seconds, count: 1_000_000);
        Set("blocks", 1);
        foreach (var factor in Factors)
        {
            SetPrice(factor, 1);
        }

        _harness.Start();
    }

    /// <summary>The price factors that have an oracle.</summary>
    public IReadOnlyList<string> Factors => (_lender as MultiAssetCdpLending)?.MultiAssetLoans.Book.Factors ?? ["ETH"];

    /// <summary>The debt that keepers have repaid.</summary>
    public double Repaid => this["liquidated"] - this["badDebtRealised"];

    /// <summary>Returns the value of a port on the first path, or its sum over time if it is such a measure.</summary>
    public double this[string port] => _totals.TryGetValue(port, out var total) ? total : GetLane(port).Span[0];

    public RulesRig Set(string port, double value)
    {
        _harness.Set(GetLane(port), value);
        return this;
    }

    /// <summary>Sets the market price and the oracle price of a factor, relative to the start.</summary>
    public RulesRig SetPrice(string factor, double ratio, double depth = Depth)
    {
        var price = Spot * ratio;
        if (_lender is CdpLending { Loans: var loans })
        {
            _harness.Set(loans.OraclePrice, price);
            SetVenue(loans.Liquidators, loans.Valuation, price, depth);
            return this;
        }

        var market = ((MultiAssetCdpLending)_lender).MultiAssetLoans.PriceFactors
            .Markets[Factors.ToList().IndexOf(factor)];
        _harness.Set(market.OraclePrice, price).Set(market.Purchases.Fill, 1).Set(market.Purchases.AveragePrice, price);
        SetVenue(market, market.Valuation, price, depth);
        return this;
    }

    public RulesRig Step(int ticks = 1)
    {
        for (var tick = 0; tick < ticks; tick++)
        {
            _harness.Step();
            foreach (var port in _kind.Ports.Where(port => port.Aggregation == Aggregation.Total))
            {
                _totals[port.Name] = _totals.GetValueOrDefault(port.Name) + ((Lane)port.Read(_lender)).Span[0];
            }
        }

        return this;
    }

    private Lane GetLane(string port) => (Lane)_kind.FindPort(port)!.Read(_lender);

    private void SetVenue(KeeperSales venue, Valuation valuation, double price, double depth)
    {
        var sales = venue.Sales;
        _harness.Set(sales.IsUp, 1).Set(sales.Latency, 1).Set(sales.Fill, 1).Set(valuation.NamedMarketPrice, price);
        _harness.Set(sales.Spot, price).Set(sales.Reserve, depth / price).Set(venue.ReserveQuote, depth);
        _harness.Set(sales.AveragePrice, price);
    }
}
