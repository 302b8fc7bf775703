using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Models;

/// <summary>Tests of the declared signs of all measures. The common properties check values against them.</summary>
[Trait("Covers", "EveryKind")]
public class MeasureSignTests
{
    /// <summary>Losses and costs net of gains, which are negative for a gain.</summary>
    private static readonly string[] NetLosses =
    [
        "ammLvr", "bonusPaid", "cost", "expectedCost", "latencyArbitrageLoss", "lossVersusRebalancing", "lost",
        "makersLoss", "netLoss", "providerLoss", "saleCost", "shortfall", "tradingCost",
    ];

    /// <summary>Gains and balances net of losses, and figures with a direction. None is named like a loss.</summary>
    private static readonly string[] OtherSignedMeasures =
    [
        "ammFees", "buffer", "decay", "fundingRate", "liquidReserves", "lpReturn", "makerRevenue", "netAssetValue",
        "oracleShift", "penaltySaved",
    ];

    private static readonly List<(string Kind, PortInfo Port)> Measures =
    [
        .. from plain in BuiltInComponents.Catalog.Components.Values
           from kind in new[] { plain, plain.WithPlaceholderBook() ?? plain }
           from port in kind.Ports
           where port.Aggregation != Aggregation.None
           select (kind.Name, port),
    ];

    [Fact]
    public void Only_a_net_figure_can_be_negative() => AssertNone(
        port => port.Low < 0 && !IsProfit(port) && !IsIn(NetLosses, port) && !IsIn(OtherSignedMeasures, port));

    [Fact]
    public void A_measure_that_can_be_negative_can_also_be_positive() =>
        AssertNone(port => port is { Low: < 0, High: <= 0 });

    [Fact]
    public void The_worst_value_of_a_loss_is_its_highest() => AssertNone(port =>
        (port.IsLossOrForcedTransfer || port.IsExpectedLoss || port.IsLossRate
            || (port.Low < 0 && IsIn(NetLosses, port)))
        && (port.High <= 0 || port.Aggregation == Aggregation.Min || port.Peak is (_, Aggregation.Min)));

    private static bool IsProfit(PortInfo port) => port.Property.Name.EndsWith("Profit", StringComparison.Ordinal);

    private static bool IsIn(string[] names, PortInfo port) =>
        names.Contains(port.Property.Name, StringComparer.OrdinalIgnoreCase);

    private static void AssertNone(Func<PortInfo, bool> isWrong) =>
        Assert.Empty(Measures.Where(measure => isWrong(measure.Port)).Select(m => $"{m.Kind}.{m.Port.Name}"));
}
