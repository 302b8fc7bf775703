using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Attacks;

/// <summary>The probability of success and the expected cost of an attack on keys, by its duration.</summary>
/// <remarks>
/// The table depends only on the arguments of <see cref="Update"/>. Most paths share them, so it is rarely recomputed.
/// </remarks>
/// <param name="breachRate">Breaches per year of each organisation.</param>
/// <param name="spending">Cost per second until the attack succeeds.</param>
internal sealed class BreachOutlook(double breachRate, double spending)
{
    private const int Steps = 32;

    private readonly double[] _probabilities = new double[Steps + 1];
    private readonly double[] _costs = new double[Steps + 1];

    private Target _target = new(0, 0, 0, Seconds: -1);

    /// <summary>Probability of success within the longest duration.</summary>
    public double SuccessProbability => _probabilities[Steps];

    /// <summary>
    /// Tabulates the durations up to the given one. The probability is the smaller of two overestimates: one is exact
    /// without key rotation, and the other with fast rotation.
    /// </summary>
    public void Update(int intact, int needed, double renewals, double maxSeconds)
    {
        var target = new Target(intact, needed, renewals, maxSeconds);
        if (target == _target)
        {
            return;
        }

        _target = target;
        var isRandom = needed > 0 && needed <= intact && breachRate > 0;
        var meanYears = isRandom ? BirthDeath.MeanFirstPassageTime(intact, needed, breachRate, renewals) : 0;
        Array.Fill(_probabilities, needed <= 0 ? 1 : 0);
        for (var step = 1; step <= Steps; step++)
        {
            if (isRandom)
            {
                var years = GetSeconds(step) / Tick.SecondsPerYear;
                var withoutRotation = BinomialTail.AtLeast(intact, needed, -LaneMath.Expm1(-breachRate * years));
                _probabilities[step] = Math.Min(withoutRotation, -LaneMath.Expm1(-years / meanYears));
            }

            var survival = 1 - 0.5 * (_probabilities[step - 1] + _probabilities[step]);
            _costs[step] = _costs[step - 1] + spending * survival * (GetSeconds(step) - GetSeconds(step - 1));
        }
    }

    /// <summary>Returns the longest duration whose expected profit exceeds -maxLoss, or zeros if none does.</summary>
    public (double Seconds, double Profit) FindLongestAttempt(double prize, double maxLoss)
    {
        var step = Steps;
        while (step >= 0 && !(GetProfit(step, prize) > -maxLoss))
        {
            step--;
        }

        if (step is < 0 or Steps)
        {
            return step < 0 ? (0, 0) : (_target.Seconds, GetProfit(Steps, prize));
        }

        var share = (GetProfit(step, prize) + maxLoss) / (GetProfit(step, prize) - GetProfit(step + 1, prize));
        return (GetSeconds(step) + share * (GetSeconds(step + 1) - GetSeconds(step)), -maxLoss);
    }

    /// <summary>Returns a duration of the table. Short durations are dense, because an attack can end early.</summary>
    private double GetSeconds(int step) => _target.Seconds * (step * step) / (Steps * Steps);

    private double GetProfit(int step, double prize) => prize * _probabilities[step] - _costs[step];

    private readonly record struct Target(int Intact, int Needed, double Renewals, double Seconds);
}
