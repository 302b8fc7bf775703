using System.Text.Json;
using ScenarioGrid.Models.Formulas.Options;

namespace ScenarioGrid.Models.Tests.Formulas.Options;

public class DeriveMarginTests
{
    private const string CasesFile = "derive-portfolio-margin.jsonl";

    /// <summary>
    /// The portfolios are Derive's test cases (v2-core), which may not be redistributed. Each has its own parameters.
    /// </summary>
    [SkippableFact]
    [Trait("Length", "Long")]
    public void Both_margins_equal_those_of_every_published_portfolio()
    {
        var folder = Environment.GetEnvironmentVariable("SCENARIOGRID_DATA");
        Skip.If(string.IsNullOrEmpty(folder), $"SCENARIOGRID_DATA does not name a folder with {CasesFile}");
        var lines = File.ReadAllLines(Path.Combine(folder!, CasesFile));
        Assert.NotEmpty(lines);
        Assert.All(lines, line =>
        {
            using var document = JsonDocument.Parse(line);
            var portfolio = document.RootElement;
            var (initial, maintenance) = ComputePublished(portfolio);

            // Derive publishes the equity that is left above each margin.
            var expected = portfolio.GetProperty("expected");
            var tolerance = 1e-10 * (Math.Abs(Number(expected, "mtm")) + initial + 1);
            Assert.Equal(Number(expected, "mtm") - Number(expected, "IM"), initial, tolerance);
            Assert.Equal(Number(expected, "mtm") - Number(expected, "MM"), maintenance, tolerance);
        });
    }

    [Fact]
    public void Margins_of_random_portfolios_match_an_independent_implementation()
    {
        var reference = PortfolioMarginRules.Tested;
        var regular = DeriveMarginRules.CreateScenarios(0.18).Where(scenario => scenario.Weight == 1);
        var tails = reference.TailScenarios.Select(
            f => new DeriveScenario(f.Multiple - 1, DeriveVolatilityShock.Up, f.Weight));
        var margin = new DeriveMargin(
            new() { Scenarios = [.. regular, .. tails], VolatilityDown = 0.275, MinVolatilityUp = 0.45 });
        var anyOption = Gen.Select(Gen.Double[-5, 5], Gen.Double[0, 200], Gen.Bool, Gen.Double[0.2, 1.5]);
        Gen.Select(anyOption.Array[4], Gen.Double[1, 300], Gen.Double[0, 0.3]).Sample((draws, days, rate) =>
        {
            var years = days / 365;
            HeldOption[] held = [.. draws.Select((draw, n) =>
                new HeldOption(draw.Item1, 1500 + 300 * n + draw.Item2, draw.Item3 ? 1 : -1, draw.Item4))];
            DeriveOption[] options = [.. held.Select(o => Option(2010, years, o.Strike, o.Volatility, o.Sign))];
            var market = new DeriveMarket(2000, new[] { new DeriveExpiry(0, 4, years, 2010, rate) }, options);

            var (initial, maintenance) = Compute(margin, market, [.. held.Select(o => o.Amount)], default);

            var expected = reference.Compute(2000, 2010, days * 86_400, rate, held);
            // The margin on naked shorts is 0.5 % of the spot price of 2000, which is 10 per option.
            Assert.Equal(-expected.Worst + 10 * held.Sum(o => Math.Max(-o.Amount, 0)), initial, 1e-7);
            Assert.Equal(expected.Maintenance - expected.Initial, initial - maintenance, 1e-7);
        });
    }

    /// <summary>The expiries offset each other in every scenario, but each loses when its own forward moves.</summary>
    [Fact]
    public void A_calendar_spread_of_forwards_pays_for_basis_risk()
    {
        DeriveExpiry[] expiries = [new(0, 2, 0.25, 1000), new(2, 2, 0.5, 1000)];
        DeriveOption[] options =
        [
            Option(forward: 1000, years: 0.25, strike: 1000, volatility: 0.6, sign: 1), Option(
                forward: 1000, years: 0.25, strike: 1000, volatility: 0.6, sign: -1),
            Option(forward: 1000, years: 0.5, strike: 1000, volatility: 0.6, sign: 1), Option(
                forward: 1000, years: 0.5, strike: 1000, volatility: 0.6, sign: -1),
        ];
        var (initial, _) = Compute(new(new()), new(1000, expiries, options), [1, -1, -1, 1], default);
        // Each forward of 1000 moves by 4.5 %, and its loss of 45 has the weight 0.5 + 2 * years.
        Assert.Equal(45 * (0.5 + 2 * 0.25) + 45 * (0.5 + 2 * 0.5), initial, 1e-9);
    }

    [Fact]
    public void Only_the_unsettled_part_of_the_forward_moves_in_the_last_half_hour()
    {
        const double Years = 900 / Tick.SecondsPerYear;
        DeriveExpiry[] expiries = [new(0, 2, Years, 1000)];
        DeriveOption[] options = [Option(forward: 1000, Years, strike: 1000, volatility: 0.6, sign: 1), Option(
            forward: 1000, Years, strike: 1000, volatility: 0.6, sign: -1)];
        var (initial, _) = Compute(new(new()), new(1000, expiries, options), [1, -1], default);
        // Half of the forward is settled, so only half of the largest move of 18 % applies.
        Assert.Equal(0.5 * 180, initial, 1e-9);
    }

    private static (double Initial, double Maintenance) Compute(
        DeriveMargin margin, in DeriveMarket market, double[] held, DeriveAccount account)
    {
        var initial = new Vec[1];
        var maintenance = new Vec[1];
        var options = market.Options.ToArray();
        var holdings = market.Expiries.ToArray().SelectMany(expiry => Enumerable
            .Range(expiry.FirstOption, expiry.OptionCount).OrderBy(contract => options[contract].Strike[0])
            .Select(contract => new Holding(contract, held[contract])));
        margin.Price(market);
        margin.Compute(market, [.. holdings], [account], initial, maintenance);
        return (initial[0][0], maintenance[0][0]);
    }

    private static DeriveOption Option(double forward, double years, double strike, double volatility, double sign) =>
        new(strike, Math.Log(forward / strike), volatility * Math.Sqrt(years), sign);

    private static (double Initial, double Maintenance) ComputePublished(JsonElement portfolio)
    {
        var margin = new DeriveMargin(ReadRules(portfolio.GetProperty("params")));
        var spot = Number(portfolio, "spot");
        var spotConfidence = Number(portfolio, "spotConf");
        var stablePrice = Number(portfolio, "stable");

        var account = margin.AddPerpetuals(default, Number(portfolio, "perps"), Number(portfolio, "perpPrice"), spot,
            Math.Min(spotConfidence, Number(portfolio, "perpConf")));
        foreach (var asset in portfolio.GetProperty("collateral").EnumerateArray())
        {
            account = margin.AddCollateral(account, Number(asset, "Amount") * Number(asset, "Price") / stablePrice,
                new(Number(asset, "MMHaircut"), Number(asset, "IMHaircut")),
                asset.GetProperty("IsRiskCancelling").GetBoolean(),
                Math.Min(spotConfidence, Number(asset, "Confidence")));
        }

        // An option is [seconds to expiry, strike, 1 for a call, volatility, amount].
        var rows = portfolio.GetProperty("options").Deserialize<double[][]>()!;
        var expiries = new List<DeriveExpiry>();
        var options = new List<DeriveOption>();
        var held = new List<double>();
        foreach (var feed in portfolio.GetProperty("feeds").EnumerateArray())
        {
            var seconds = Number(feed, "FeedExpiry");
            var years = seconds / Tick.SecondsPerYear;
            var forward = Number(feed, "Forward");
            var expiryRows = rows.Where(row => row[0] == seconds).ToArray();
            var confidence = new[] { "ForwardConfidence", "RateConfidence", "OptionVolConfidences" }
                .Select(name => Number(feed, name)).Append(spotConfidence).Min();
            expiries.Add(new(options.Count, expiryRows.Length, years, forward, Number(feed, "Rate"), confidence));
            options.AddRange(expiryRows.Select(row => Option(forward, years, row[1], row[3], 2 * row[2] - 1)));
            held.AddRange(expiryRows.Select(row => row[4]));
        }

        Assert.Equal(rows.Length, options.Count);
        return Compute(margin, new(spot, expiries.ToArray(), options.ToArray(), stablePrice), [.. held], account);
    }

    private static DeriveMarginRules ReadRules(JsonElement groups)
    {
        var values = groups.EnumerateObject().Where(group => group.Value.ValueKind == JsonValueKind.Object)
            .SelectMany(group => group.Value.EnumerateObject()).ToDictionary(v => v.Name, v => v.Value.GetDouble());
        return new DeriveMarginRules
        {
            Scenarios = [.. groups.GetProperty("Scenarios").EnumerateArray().Select(ReadScenario)],
            VolatilityUp = values["VOLRANGEUP"],
            VolatilityDown = values["VOLRANGEDOWN"],
            MinVolatilityUp = values["MIN_VOL_EVAL_SHOCKED"],
            ShortTermPower = values["SHORTTERMPOWER"],
            LongTermPower = values["LONGTERMPOWER"],
            MinDays = values["DTE_FLOOR"],
            LinearSkewCap = new(values["LINEAR_SCALE_CAP"], values["LINEAR_CBASE"]),
            AbsoluteSkewCap = new(values["ABS_SCALE_CAP"], values["ABS_CBASE"]),
            SkewVolatility = new(values["VOL_PARAM_STATIC"], values["VOL_PARAM_SCALE"]),
            SkewWidth = values["MIN_WIDTH_SCALE"],
            MinSkewWidth = values["MIN_K_STAR"],
            LongDiscount =
                new(values["BASE_STATIC_DISCOUNT"], values["LONG_RATE_MULTSCALE"], values["LONG_RATE_ADDSCALE"]),
            ShortDiscount =
                new(values["BASE_STATIC_DISCOUNT_NEG"], values["SHORT_RATE_MULTSCALE"], values["SHORT_RATE_ADDSCALE"]),
            BasisMoveUp = values["SCENARIO_SPOT_UP"] - 1,
            BasisMoveDown = values["SCENARIO_SPOT_DOWN"] - 1,
            BasisWeight = values["BASIS_CONT_ADD_FACTOR"],
            BasisWeightPerYear = values["BASIS_CONT_MULT_FACTOR"],
            MaintenanceFactor = values["MM_LOSS_FACTOR"],
            InitialFactor = values["IM_LOSS_FACTOR"],
            PegThreshold = values["PEG_LOSS_THRESHOLD"],
            PegFactor = values["PEG_LOSS_FACTOR"],
            ConfidenceThreshold = values["CONF_THRESHOLD"],
            ConfidenceFactor = values["CONF_MARGIN"],
            Perpetuals = new(values["MM_PERP_PERCENT"], values["IM_PERP_PERCENT"]),
            NakedShorts = new(values["MM_OPTION_PERCENT"], values["IM_OPTION_PERCENT"]),
        };
    }

    private static DeriveScenario ReadScenario(JsonElement row)
    {
        var name = row[1].GetString()!;
        var shock = name == "ABS" ? DeriveVolatilityShock.Absolute : Enum.Parse<DeriveVolatilityShock>(name, true);
        return new DeriveScenario(row[0].GetDouble() - 1, shock, row[2].GetDouble());
    }

    private static double Number(JsonElement parent, string name) => parent.GetProperty(name).GetDouble();
}
