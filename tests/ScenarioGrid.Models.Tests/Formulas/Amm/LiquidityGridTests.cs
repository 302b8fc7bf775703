using ScenarioGrid.Models.Formulas.Amm;

namespace ScenarioGrid.Models.Tests.Formulas.Amm;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/amm.txt.
/// </summary>
public partial class LiquidityGridTests
{
    private static readonly LiquidityGrid FullRange = CreateGrid([-887_220, 887_220], depths: [2]);

    /// <summary>
    /// Three positions with a depth of 2: the full range, below tick -60 and above tick 60. A tick here is Uniswap's
    /// price step of 0.01 %.
    /// </summary>
    private static readonly LiquidityGrid ThreePositions = CreateGrid([-887_220, -60, 60, 887_220], [4, 2, 4]);

    private static readonly Gen<(double[] Edges, double[] Depths)> Bins = Gen.Select(
        Gen.Double[0.01, 0.5].Array[2, 20], Gen.Double[0.5, 100].Array[20], Gen.Int[0, 1].Array[20],
        (steps, depths, hasDepth) =>
        {
            double[] edges = [0.5, .. steps.Select((_, j) => 0.5 * Math.Exp(steps.Take(j + 1).Sum()))];
            double[] binDepths = [.. steps.Select((_, j) => j == 1 ? 10 : depths[j] * hasDepth[j])];
            return (edges, binDepths);
        });

    // The factors 0.997, 0.9995 and 0.99 in these tests are 1 minus the fee.
    [Fact]
    public void Full_range_swaps_match_the_published_values()
    {
        var sale = FullRange.SellBase(1, 0.997);
        ReferenceCases.Check("A11", sale.Out[0], TickAfter(sale));
        var exact = FullRange.SwapExactOutput(isBase: true, 1, 1);
        ReferenceCases.Check("A12", exact.Taken[0] / 0.997, TickAfter(exact));
        var down = FullRange.SwapToPrice(1, Math.Sqrt(0.5));
        ReferenceCases.Check("A13", down.Taken[0] / 0.997, down.Out[0]);
        var up = FullRange.SwapToPrice(1, Math.Sqrt(2.5));
        ReferenceCases.Check("A14", up.Taken[0] / 0.997, up.Out[0], TickAfter(up));
    }

    [Fact]
    public void Swaps_at_other_fees_and_prices_equal_the_published_ones()
    {
        var sale = FullRange.SellBase(1, 0.9995);
        var purchase = FullRange.BuyBase(1, 0.9995);
        ReferenceCases.Check("A15", sale.Out[0], TickAfter(sale), purchase.Out[0], TickAfter(purchase));
        ReferenceCases.Check("A16", FullRange.SellBase(1, 0.99).Out[0]);
        var highPriceSale = FullRange.SellBase(Math.Sqrt(10), 0.997);
        ReferenceCases.Check("A17", highPriceSale.Out[0], TickAfter(highPriceSale));
    }

    [Fact]
    public void Swaps_over_several_positions_equal_the_published_ones()
    {
        var sale = ThreePositions.SellBase(1, 0.997);
        var purchase = ThreePositions.BuyBase(1, 0.997);
        ReferenceCases.Check("A18", sale.Out[0], TickAfter(sale), purchase.Out[0], TickAfter(purchase));
        var down = ThreePositions.SwapToPrice(1, Math.Sqrt(0.4));
        ReferenceCases.Check("A19", down.Taken[0] / 0.997, down.Out[0]);
    }

    [Fact]
    public void A_swap_that_exhausts_the_liquidity_takes_only_the_input_it_can_use()
    {
        var swap = CreateGrid([-10, 10], [2]).SellBase(1, 0.9995);
        ReferenceCases.Check("A20", swap.Taken[0] / 0.9995, swap.Out[0]);
        Assert.Equal(CreateGrid([-10, 10], [2]).Low, swap.Root[0], 1e-15);
    }

    [Fact]
    public void Two_consecutive_swaps_equal_one_combined_swap() =>
        Gen.Select(Bins, Gen.Double[0, 1], Gen.Double[0, 50], Gen.Double[0, 50]).Sample((bins, part, first, second) =>
        {
            var grid = new LiquidityGrid(bins.Edges, bins.Depths);
            var root = Math.Min(grid.Low + part * (grid.High - grid.Low), grid.High);
            var firstSale = grid.SellBase(root, first);
            var combinedSale = grid.SellBase(root, first + second);
            var secondSale = grid.SellBase(firstSale.Root, second);
            Assert.Equal(combinedSale.Out[0], firstSale.Out[0] + secondSale.Out[0], 1e-9);
            Assert.Equal(combinedSale.Taken[0], firstSale.Taken[0] + secondSale.Taken[0], 1e-9);
            var firstBuy = grid.BuyBase(root, first);
            var combinedBuy = grid.BuyBase(root, first + second);
            var secondBuy = grid.BuyBase(firstBuy.Root, second);
            Assert.Equal(combinedBuy.Out[0], firstBuy.Out[0] + secondBuy.Out[0], 1e-9);
            Assert.Equal(combinedBuy.Taken[0], firstBuy.Taken[0] + secondBuy.Taken[0], 1e-9);
        });

    [Fact]
    public void The_amounts_of_a_swap_equal_the_change_in_the_balances() =>
        Gen.Select(Bins, Gen.Double[0, 1], Gen.Double[0, 100]).Sample((bins, part, amount) =>
        {
            var grid = new LiquidityGrid(bins.Edges, bins.Depths);
            var root = Math.Min(grid.Low + part * (grid.High - grid.Low), grid.High);
            var sale = grid.SellBase(root, amount);
            var purchase = grid.BuyBase(root, amount);
            Assert.Equal(grid.BaseAt(sale.Root)[0] - grid.BaseAt(root)[0], sale.Taken[0], 1e-9);
            Assert.Equal(grid.QuoteAt(root)[0] - grid.QuoteAt(sale.Root)[0], sale.Out[0], 1e-9);
            Assert.Equal(grid.QuoteAt(purchase.Root)[0] - grid.QuoteAt(root)[0], purchase.Taken[0], 1e-9);
            Assert.Equal(grid.BaseAt(root)[0] - grid.BaseAt(purchase.Root)[0], purchase.Out[0], 1e-9);
            Assert.InRange(sale.Taken[0], 0, amount);
            Assert.InRange(sale.Root[0], grid.Low, root);
            Assert.InRange(purchase.Root[0], root, grid.High);
            var isSold = sale.Taken[0] > amount - 1e-9;
            var isSpent = purchase.Taken[0] > amount - 1e-9;
            Assert.True(isSold || sale.Root[0] <= grid.Low * (1 + 1e-9), $"{sale} of {amount:R}");
            Assert.True(isSpent || purchase.Root[0] >= grid.High * (1 - 1e-9), $"{purchase} of {amount:R}");
        });

    [Fact]
    public void A_tiny_sale_does_not_raise_the_price()
    {
        var grid = new LiquidityGrid([0.6420127083438707, 0.9089330197756683], [10]);
        var root = 0.8409127158186336;
        Assert.All(Enumerable.Range(0, 1000), step =>
            Assert.InRange(grid.SellBase(root + step * 1e-16, 1e-81).Root[0], grid.Low, root + step * 1e-16));
    }

    [Fact]
    public void A_sale_at_the_lowest_edge_does_not_leave_the_grid()
    {
        var grid = new LiquidityGrid(
            [0.5, 0.7576521934707183, 0.7869304634190756, 1.0608663734298593, 1.2302704901043267],
            [0, 10, 0, 3881 / 48.0]);
        Assert.Equal(grid.Low, grid.SellBase(grid.Low, 1e-67).Root[0]);
    }

    [Fact]
    public void Exact_output_is_the_inverse_of_exact_input() =>
        Gen.Select(Bins, Gen.Double[0, 1], Gen.Double[0, 100]).Sample((bins, part, amount) =>
        {
            var grid = new LiquidityGrid(bins.Edges, bins.Depths);
            var root = Math.Min(grid.Low + part * (grid.High - grid.Low), grid.High);
            var sale = grid.SellBase(root, amount);
            var reverse = grid.SwapExactOutput(isBase: false, root, sale.Out);
            Assert.Equal(sale.Taken[0], reverse.Taken[0], 1e-8);
            var purchase = grid.BuyBase(root, amount);
            var exactPurchase = grid.SwapExactOutput(isBase: true, root, purchase.Out);
            Assert.Equal(purchase.Taken[0], exactPurchase.Taken[0], 1e-8);
            var swapToPrice = grid.SwapToPrice(root, sale.Root);
            Assert.Equal(sale.Out[0], swapToPrice.Out[0], 1e-9);
        });

    [Fact]
    public void The_price_crosses_a_gap_at_no_cost()
    {
        var grid = new LiquidityGrid([1, 1.1, 1.5, 1.6], [10, 0, 10]);
        var swap = grid.BuyBase(1.05, 10 * 0.05 + 0.5);
        Assert.Equal(1.55, swap.Root[0], 1e-14);
        Assert.Equal(0, grid.DepthAt(1.2)[0]);
        var reverse = grid.SellBase(swap.Root, swap.Out);
        Assert.Equal((1.05, 1.0), (Math.Round(reverse.Root[0], 12), Math.Round(reverse.Out[0], 12)));
        Assert.Equal(1.1, grid.BuyBase(1.05, 0.5).Root[0], 1e-14);
        Assert.Equal(1.5, grid.SellBase(1.6, LiquidityGrid.BaseBetween(1.5, 1.6, 10)[0]).Root[0], 1e-14);
    }

    [Fact]
    public void Invalid_bins_are_rejected()
    {
        Assert.Contains("no bin has liquidity", ErrorMessage([1, 2], [0]), StringComparison.Ordinal);
        Assert.Contains("bin 1 from 2 to 2", ErrorMessage([1, 2, 2], [1, 1]), StringComparison.Ordinal);
        Assert.Contains("depth -1", ErrorMessage([1, 2], [-1]), StringComparison.Ordinal);
        Assert.Contains("1 bins need 2", ErrorMessage([1], [1]), StringComparison.Ordinal);
    }

    private static string ErrorMessage(double[] edges, double[] depths) =>
        Assert.Throws<ArgumentException>(() => new LiquidityGrid(edges, depths)).Message;

    private static LiquidityGrid CreateGrid(int[] ticks, double[] depths) =>
        new([.. ticks.Select(LiquidityPosition.SqrtPriceAt)], depths);

    private static double TickAfter(GridSwap swap) => LiquidityPosition.TickAt(swap.Root[0]);
}
