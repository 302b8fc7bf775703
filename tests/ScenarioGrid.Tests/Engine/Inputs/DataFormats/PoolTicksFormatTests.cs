using System.Globalization;
using System.Numerics;
using Parquet;
using Parquet.Schema;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models.Venues;
using ScenarioGrid.Testing;
using static ScenarioGrid.Tests.Engine.Inputs.DataFormats.MarketDataFolder;

namespace ScenarioGrid.Tests.Engine.Inputs.DataFormats;

public sealed class PoolTicksFormatTests : IDisposable
{
    private const string Header = "tick,liquidity_net";
    private const string Tokens = "base: token0, decimals0: 18, decimals1: 18, quotePrice: 1 USD";
    private const string Net = "100000000000000000000000001";
    private const string Balanced = $"-600,{Net} 600,-{Net}";
    private const string RealFile = "uniswap-v3-wbtc-weth-3000-2026-04-24.csv";
    private const string RealRoot = "45887223173673484794471506077387121";

    private readonly MarketDataFolder _folder = new() { Spot = 1 };

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Swaps_on_generated_ticks_with_gaps_match_an_integer_reference(bool isBaseToken0)
    {
        var random = new Random(7);
        var nets = new SortedDictionary<int, BigInteger>();
        for (var position = 0; position < 150; position++)
        {
            var low = position == 0 ? 264_000 : 265_400 + 20 * random.Next(-1500, 1500);
            var high = position == 0 ? 266_000 : low + 20 * random.Next(1, 40);
            var liquidity = new BigInteger(random.NextInt64(1, (long)1e18));
            nets[low] = nets.GetValueOrDefault(low) + liquidity;
            nets[high] = nets.GetValueOrDefault(high) - liquidity;
        }

        var rows = nets.Reverse().Select(row => FormattableString.Invariant($"{row.Key},{row.Value}"));
        string[] lines = [Header, .. rows];
        _folder.Write(lines);
        AssertSwapsMatch(lines, isBaseToken0);
    }

    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData(true)]
    [InlineData(false)]
    public void Swaps_on_the_real_pool_match_an_integer_reference(bool isBaseToken0) =>
        AssertSwapsMatch(_folder.CopyRealData(RealFile), isBaseToken0);

    [SkippableFact]
    [Trait("Length", "Long")]
    public void The_default_shape_is_within_31_percent_of_the_real_pool_for_falls_up_to_a_half()
    {
        _folder.CopyRealData(RealFile);
        var real = Bind("base: token0, decimals0: 8, decimals1: 18, quotePrice: 2300 USD, tick: 265400, "
            + "activeLiquidity: 41738966468186725", "liquidity: 100M USD, fee: 0 bps, ");
        var shaped = _folder.Bind("kind: concentrated-liquidity-venue, liquidity: 100M USD, fee: 0 bps");
        Assert.Equal(20_009 * 2300, Figure(real, "value"), 1e4);
        Assert.All([0.99, 0.98, 0.95, 0.9, 0.8, 0.7, 0.5], ratio =>
            Assert.InRange(QuotePaidDownTo(shaped, ratio) / QuotePaidDownTo(real, ratio), 1 / 1.31, 1.31));
    }

    [Fact]
    public async Task A_Parquet_file_gives_the_same_table_as_a_CSV_file()
    {
        _folder.Write([Header, .. Balanced.Split(' ')]);
        var schema = new ParquetSchema(new DataField<int>("tickIdx"), new DataField<string>("liquidityNet"));
        await using (var stream = File.Create(Path.Combine(_folder.Path, "data.parquet")))
        {
            await using var writer = await ParquetWriter.CreateAsync(schema, stream);
            using var group = writer.CreateRowGroup();
            await group.WriteAsync<int>(schema.DataFields[0], new[] { -600, 600 }.AsMemory());
            await group.WriteAsync(schema.DataFields[1], [Net, "-" + Net]);
        }

        var parquet = _folder.Bind(
            $"kind: concentrated-liquidity-venue, ticks: {{file: data.parquet, {Tokens}, tick: 0}}");
        Assert.Equal(Bind($"{Tokens}, tick: 0").Inputs[0].Hash, parquet.Inputs[0].Hash);
    }

    [Theory]
    [InlineData($"-600,{Net} 600,-100000000000000000000000000", "tick: 0", "LIQUIDITY_SUM", 3)]
    [InlineData($"-600,-{Net} 600,{Net}", "tick: 0", "NEGATIVE_LIQUIDITY", 2)]
    [InlineData($"{Balanced} 600,0", "tick: 0", "DUPLICATE_ROW", 4)]
    [InlineData($"-600,1e26 600,-{Net}", "tick: 0", "NOT_A_NUMBER", 2)]
    [InlineData($"-900000,{Net} 600,-{Net}", "tick: 0", "OUT_OF_RANGE", 2)]
    [InlineData("-600,5 600,-5", "tick: 0", "POOL_VALUE", 9)]
    [InlineData(Balanced, "tick: 600", "POOL_STATE", 9)]
    [InlineData(Balanced, "tick: 0, activeLiquidity: 5", "POOL_STATE", 9)]
    [InlineData(Balanced, "tick: 100, sqrtPriceX96: 79228162514264337593543950336", "POOL_STATE", 9)]
    [InlineData(Balanced, "activeLiquidity: 5", "MISSING_KEY", 9)]
    public void Bad_input_gives_one_error_with_its_line(string rows, string state, string code, int line)
    {
        _folder.Write([Header, .. rows.Split(' ')]);
        _folder.TryBind($"kind: concentrated-liquidity-venue, ticks: {{file: data.csv, {Tokens}, {state}}}");
        Assert.Equal((code, line), (_folder.Error.Code, _folder.Error.Line));
    }

    [Fact]
    public void Ticks_replace_the_shape_and_keep_the_direction_with_less_liquidity()
    {
        _folder.Write([Header, .. Balanced.Split(' ')]);
        var subject = $"kind: concentrated-liquidity-venue, ticks: {{file: data.csv, {Tokens}, tick: 0}}";
        Assert.Null(_folder.TryBind(subject + ", range: 0.1"));
        var campaign = _folder.Bind(subject, "limits: [subject.slippage.mean < 1 %]");
        var liquidity = UncertainInput.FindAll(campaign).Single(input => input.Axis.Name == "subject.liquidity");
        Assert.Equal(Figure(campaign, "value") / 1.5, liquidity.StressedValue, 1e4);
    }

    [Fact]
    public void A_table_with_arbitrary_numbers_is_decoded_or_rejected() =>
        Gen.OneOf(Gen.Double[0, 2], Gen.Double[0, 1e7], Gen.Double, Gen.Const(double.NaN)).Array[0, 12].Sample(values =>
        {
            (IDataFormat Format, string Type)[] formats =
            [
                (new PoolTicksFormat(), "pool-ticks 1"), (new MarketDepthFormat(), "market-depth 1"),
                (new FittedSurfaceFormat(), "fitted-surface 1"), (new OptionDeskFormat(), "option-desk 2"),
            ];
            foreach (var (format, type) in formats)
            {
                var error = Record.Exception(() => format.Decode(new NumberTable(type, 12).Encode(values)));
                Assert.True(error is null or TableException, error?.ToString());
            }
        });

    private static double QuotePaidDownTo(Campaign campaign, double ratio)
    {
        var venue = Create<ConcentratedLiquidityVenue>(campaign);
        var ports = venue.VenuePorts;
        var harness = new Harness(venue).Set(ports.MarketPrice, Price).Set(ports.ChainIsUp, 1).Start();
        var before = ports.ReserveQuote.Span[0];
        harness.Set(ports.MarketPrice, Price * ratio).Step();
        return before - ports.ReserveQuote.Span[0];
    }

    private Campaign Bind(string keys, string parameters = "") => _folder.Bind(
        $"kind: concentrated-liquidity-venue, {parameters}turnover: 0 /yr, liquiditySpeed: 0 /yr, "
        + $"ticks: {{file: data.csv, {keys}}}");

    /// <summary>Compares swaps in both directions, from within one tick to more than the pool's value.</summary>
    private void AssertSwapsMatch(string[] lines, bool isBaseToken0)
    {
        var quotePrice = isBaseToken0 ? 2300 : 77_000;
        _folder.Spot = isBaseToken0 ? 77_000 : 2300;
        var campaign = Bind($"base: token{(isBaseToken0 ? 0 : 1)}, decimals0: 8, decimals1: 18, "
            + $"quotePrice: {quotePrice} USD, sqrtPriceX96: {RealRoot}");
        var pool = new IntegerPool(lines, BigInteger.Parse(RealRoot, CultureInfo.InvariantCulture));

        // The dollar values of the smallest units of the two tokens, at the pool's price.
        var rawPrice = Math.Pow(double.Parse(RealRoot, CultureInfo.InvariantCulture) / Math.Pow(2, 96), 2);
        var unit1 = isBaseToken0 ? quotePrice / 1e18 : quotePrice / 1e8 / rawPrice;
        var unit0 = unit1 * rawPrice;
        Assert.Equal(isBaseToken0 ? unit0 * 1e8 : unit1 * 1e18, Figure(campaign, "price"), 1e-6);
        foreach (var share in (double[])[1e-6, 1e-3, 0.02, 0.1, 0.4, 1, 5])
        {
            foreach (var isSale in (bool[])[true, false])
            {
                var dollars = share * Figure(campaign, "value");
                var paysToken0 = isSale == isBaseToken0;
                var output = pool.Swap(paysToken0, 0.997 * dollars / (paysToken0 ? unit0 : unit1));
                var expected = output * (paysToken0 ? unit1 : unit0);
                var actual = isSale ? Trade(campaign, true, dollars / Price) : Trade(campaign, false, dollars) * Price;
                Assert.Equal(expected, actual, 1e-10 * expected);
            }
        }
    }

    /// <summary>A pool that swaps tick by tick in fixed-point integers with 256 binary places.</summary>
    private sealed class IntegerPool(string[] lines, BigInteger sqrtPriceX96)
    {
        private static readonly BigInteger One = BigInteger.One << 256;
        private static readonly BigInteger RootPerTick = SquareRoot(One * One * 10_001 / 10_000);

        private readonly (BigInteger Root, BigInteger Net)[] _ticks =
        [
            .. lines.Skip(1).Select(line => line.Split(','))
                .Select(cells => (RootAt(int.Parse(cells[0], CultureInfo.InvariantCulture)),
                    BigInteger.Parse(cells[1], CultureInfo.InvariantCulture)))
                .Order(),
        ];

        /// <summary>Returns the output for an input net of the fee, both in the tokens' smallest units.</summary>
        public double Swap(bool paysToken0, double input)
        {
            var root = sqrtPriceX96 << 160;
            var below = _ticks.Where(tick => tick.Root <= root).ToList();
            var liquidity = below.Aggregate(BigInteger.Zero, (sum, tick) => sum + tick.Net);
            var remaining = new BigInteger(Math.ScaleB(input, 256));
            BigInteger output = 0;

            // The input is linear in the position, and the output is linear in its inverse.
            var position = paysToken0 ? Invert(root) : root;
            foreach (var tick in paysToken0 ? Enumerable.Reverse(below) : _ticks.Skip(below.Count))
            {
                var next = paysToken0 ? Invert(tick.Root) : tick.Root;
                var isLast = liquidity * (next - position) > remaining;
                next = isLast ? position + remaining / liquidity : next;
                remaining -= liquidity * (next - position);
                output += liquidity * (Invert(position) - Invert(next));
                if (isLast)
                {
                    break;
                }

                position = next;
                liquidity += paysToken0 ? -tick.Net : tick.Net;
            }

            return Math.ScaleB((double)output, -256);
        }

        private static BigInteger Invert(BigInteger value) => One * One / value;

        private static BigInteger RootAt(int tick)
        {
            var root = One;
            var power = RootPerTick;
            for (var bits = Math.Abs(tick); bits > 0; bits /= 2)
            {
                root = bits % 2 == 1 ? root * power / One : root;
                power = power * power / One;
            }

            return tick < 0 ? Invert(root) : root;
        }

        private static BigInteger SquareRoot(BigInteger value) =>
            Enumerable.Range(0, 10).Aggregate(One, (root, _) => (root + value / root) / 2);
    }
}
