using System.Diagnostics;
using System.Globalization;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Models;
using ScenarioGrid.Models.Formulas.Options;

namespace ScenarioGrid.Bench.Commands;

/// <summary>
/// The <c>options</c> command, which times option pricing, implied volatility and price simulation on one thread. Like
/// <c>bench/quantlib.cpp</c>, it prints a rate per CPU-second and a checksum for each.
/// </summary>
public static class OptionRun
{
    private const int Options = 4096;
    private const int Columns = 8;

    private static ulong State = 1;

    public static int Run()
    {
        var columns = GenerateOptions();
        Vec At(int column, int i) => Vec.Load(columns[column], i);
        Measure("greeks", Options, () =>
        {
            var sum = Vec.Zero;
            for (var i = 0; i < Options / Vec.Width; i++)
            {
                var g = OptionGreeks.Compute(At(0, i), At(1, i), At(4, i), At(5, i), At(2, i), At(3, i), At(6, i));
                sum += g.Value + g.Delta + g.Gamma + g.Vega + g.Theta + 1e-300 * (g.Vanna + g.Volga + g.Charm);
            }

            return sum;
        });
        Measure("implied", Options, () =>
        {
            var sum = Vec.Zero;
            for (var i = 0; i < Options / Vec.Width; i++)
            {
                var forward = At(0, i) * LaneMath.Exp((At(2, i) - At(3, i)) * At(4, i));
                sum += ImpliedVolatility.ComputeStdDev(At(7, i), forward, At(1, i), At(6, i));
            }

            return sum;
        });
        double[] strikes = [.. Enumerable.Range(0, Options).Select(k => 80 + 40.0 * k / Options)];
        Measure("heston", Options, () =>
        {
            var sum = Vec.Zero;
            var option = new HestonOption(1, new(4, 0.25, 1, -0.5), 0, default, 0.04);
            for (var i = 0; i < Options / Vec.Width; i++)
            {
                sum += option.Price(100, Vec.Load(strikes, i), 0.04, 1);
            }

            return sum;
        });
        Simulate();
        return 0;
    }

    /// <summary>
    /// Generates random options as columns: spot, strike, interest rate, yield, time to expiry, volatility, call/put
    /// sign and undiscounted value.
    /// </summary>
    private static double[][] GenerateOptions()
    {
        double[][] all = [.. Enumerable.Range(0, Columns).Select(_ => new double[Options])];
        for (var i = 0; i < Options; i++)
        {
            var price = 50 + 100 * Uniform();
            var strike = price * Math.Exp(0.8 * (Uniform() - 0.5));
            var rate = 0.1 * Uniform();
            var yield = 0.05 * Uniform();
            var years = 0.02 + 2 * Uniform();
            var volatility = 0.2 + Uniform();
            var sign = Uniform() < 0.5 ? 1 : -1;
            var forward = price * LaneMath.Exp((rate - yield) * years);
            var value = Black76.Price(
                forward, strike, Math.Log(forward / strike), volatility * Math.Sqrt(years), sign, out _)[0];
            double[] row = [price, strike, rate, yield, years, volatility, sign, value];
            for (var column = 0; column < Columns; column++)
            {
                all[column][i] = row[column];
            }
        }

        return all;
    }

    private static double Uniform()
    {
        State = unchecked(State * 6364136223846793005 + 1442695040888963407);
        return (State >> 11) / 9007199254740992.0;
    }

    /// <summary>Times a single market as a full campaign, including random factors, checks and measures.</summary>
    private static void Simulate()
    {
        const string text = """
            version: 1
            campaign: steps
            seed: 42
            paths: 65536
            scenario:
              horizon: 252d
              tick: 1d
              instances: {eth: {kind: gbm-market, spot: 100 USD, volatility: 80 %/yr}}
            objectives: {efficiency: maximise eth.price.mean}
            """;
        var problems = new DiagnosticBag();
        var campaign = CampaignFile.Read("steps.yaml", System.Text.Encoding.UTF8.GetBytes(text),
            BuiltInComponents.Catalog, problems) ?? throw new InvalidOperationException(problems.ToString());
        var plan = new ScenarioPlan(campaign, ScenarioPlan.DefaultBlockPaths);
        var price = campaign.IndexOfMeasure("eth.price");
        var statistics = campaign.Statistics.ToList();
        Measure("path-steps", 252.0 * campaign.Paths, () =>
            CellRunner.Run(plan, [0])[0].At(price, statistics.IndexOf("mean"), statistics.Count).Value);
    }

    private static void Measure(string name, double count, Func<Vec> work)
    {
        // Reading the CPU time costs as much as pricing 1,000 options, so runs are batched. The first call is a warm-up
        // for the JIT compiler.
        var batch = count > Options ? 1 : 100;
        Repeat(work, batch);
        var (runs, seconds, sum) = Repeat(work, batch);
        var total = Enumerable.Range(0, batch == 1 ? 1 : Vec.Width).Sum(path => sum[path]);
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture, $"{name} {runs * count / seconds:0.###e0} {total:G10}"));
    }

    private static (int Runs, double Seconds, Vec Sum) Repeat(Func<Vec> work, int batch)
    {
        var start = Process.GetCurrentProcess().TotalProcessorTime;
        var runs = 0;
        var seconds = 0.0;
        var sum = Vec.Zero;
        while (seconds < 1)
        {
            for (var run = 0; run < batch; run++)
            {
                sum = work();
            }

            runs += batch;
            seconds = (Process.GetCurrentProcess().TotalProcessorTime - start).TotalSeconds;
        }

        return (runs, seconds, sum);
    }
}
