using ScenarioGrid.Models.Formulas.Options;

namespace ScenarioGrid.Models.Tests.References;

/// <summary>An option in a portfolio.</summary>
public readonly record struct HeldOption(double Amount, double Strike, double Sign, double Volatility);

/// <summary>
/// An independent scalar implementation of the portfolio margin of the options exchange Derive (v2-core). It assumes
/// one expiry, distinct strikes, trusted feeds and only dollar collateral. The constants are the defaults of
/// <see cref="DeriveMarginRules"/>, where they are explained.
/// </summary>
/// <param name="Up">Relative upward volatility shock at 30 days to expiry.</param>
/// <param name="Down">Relative downward volatility shock at 30 days to expiry.</param>
/// <param name="MinUpVolatility">Minimum volatility after the upward shock.</param>
/// <param name="TailScenarios">Tail scenarios, each with a multiple of the current price and the weight of its
/// loss.</param>
public sealed record PortfolioMarginRules(
    double Up, double Down, double MinUpVolatility, (double Multiple, double Weight)[] TailScenarios)
{
    /// <summary>The parameters of Derive's tests.</summary>
    public static PortfolioMarginRules Tested { get; } = new(0.5, 0.275, 0.45,
    [
        (0.34, 0.0545454545454545), (0.67, 0.109090909090909), (1.5, 0.072), (2, 0.036), (3, 0.018), (4, 0.012),
    ]);

    /// <summary>
    /// Computes the portfolio's value net of maintenance margin, its value net of initial margin, and its result in the
    /// worst scenario.
    /// </summary>
    public (double Maintenance, double Initial, double Worst) Compute(double price, double forward, double seconds,
        double rate, HeldOption[] held, double perpetuals = 0, double perpetualPrice = 0, double cash = 0)
    {
        var years = seconds / 31_536_000;
        var discount = Math.Exp(-Math.Max(rate, 0) * years);
        var longFactor = 0.95 * Math.Exp(-years * (rate + 0.08));
        var shortFactor = Math.Min(1 / discount, 1.04 * Math.Exp(years * (0.5 * rate + 0.08)));
        double Value(double multiple, Func<HeldOption, double> volatility) => discount * held.Sum(o =>
            o.Amount * Black76.Price(forward * multiple, o.Strike, Math.Log(forward * multiple / o.Strike),
                volatility(o) * Math.Sqrt(years), o.Sign, out _)[0]);
        double Stressed(double value) => value * (value >= 0 ? longFactor : shortFactor);

        var now = Value(1, o => o.Volatility);
        var scenarios = Scenarios().Select(s => s.Weight * (perpetuals * perpetualPrice * (s.Multiple - 1)
            + Stressed(Value(s.Multiple, o => Shocked(o.Volatility, seconds, s.Volatility))) - now));
        var cap = 0.15 - 0.05 * Math.Sqrt(years);
        var skewWidth = Math.Max(0.01, Math.Sqrt(years) * 4 * (0.6 - 0.1 * Math.Sqrt(years)));
        double Skewed(double k) => 1 + Math.Clamp(k * cap / skewWidth, -cap, cap);
        var skews = new Func<double, double>[] { k => k, Math.Abs }.Select(side =>
            -Math.Abs(Stressed(Value(1, o => o.Volatility * Skewed(side(Math.Log(o.Strike / forward))))) - now));
        var basis = new[] { 1.045, 0.955 }.Min(x => Math.Min(Value(x, o => o.Volatility) - now, 0)) * (0.5 + 2 * years);

        var worst = scenarios.Concat(skews).Append(basis).Min();
        var shortNotional = price * held.Sum(o => Math.Max(-o.Amount, 0));
        var perpNotional = price * Math.Abs(perpetuals);
        var maintenance = 0.003 * shortNotional + 0.015 * perpNotional;
        return (
            now + cash + 0.8 * worst - maintenance,
            now + cash + worst - maintenance - 0.002 * shortNotional - 0.005 * perpNotional,
            worst);
    }

    private IEnumerable<(double Multiple, int Volatility, double Weight)> Scenarios() =>
        new[] { -0.135, -0.09, -0.045, 0, 0.045, 0.09, 0.135 }
            .SelectMany(x => new[] { 1, 0, -1 }.Select(v => (1 + x, v, 1.0)))
            .Concat([(0.82, 1, 1), (1.18, 1, 1)])
            .Concat(TailScenarios.Select(f => (f.Multiple, 1, f.Weight)));

    private double Shocked(double volatility, double seconds, int direction)
    {
        var days = Math.Max(seconds / 86_400, 1);
        var scale = Math.Pow(30 / days, days <= 30 ? 0.3 : 0.13);
        return direction switch
        {
            1 => Math.Max(volatility * (1 + Up * scale), MinUpVolatility),
            -1 => volatility * (1 - Down * scale),
            _ => volatility,
        };
    }
}
