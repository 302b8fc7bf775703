namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The equilibrium load of a server whose clients retry after a timeout, while it keeps processing the abandoned
/// requests.
/// </summary>
/// <remarks>
/// <para>An attempt times out with the probability p.</para>
/// <code>
/// p    = min(exp(-(Service - load) * Timeout), 1)
/// load = request rate * (1 + p + ... + p^Retries)
/// </code>
/// <para>
/// The equation has either two roots below the service rate or none. With two roots, the lower one is stable and the
/// upper one unstable. Retries subside from any load below the upper root. Above it, they are self-sustaining even
/// after the trigger has ended. Without roots, every attempt times out.
/// </para>
/// <para>
/// As a function of the load, the request rate has one maximum, at which the roots coincide. There, the sum of p^k
/// equals load * Timeout times the sum of k * p^k.
/// </para>
/// <para>
/// Source: derived for this library. Bronson et al., "Metastable failures in distributed systems" (2021), describe the
/// phenomenon.
/// </para>
/// </remarks>
/// <param name="Service">Service rate per second.</param>
/// <param name="Timeout">Client timeout in seconds.</param>
/// <param name="Retries">Maximum number of retries.</param>
public readonly record struct RetryLoad(double Service, double Timeout, int Retries)
{
    private const int Bisections = 60;

    /// <summary>Load at which the two roots coincide. It is the service rate if there is only one root.</summary>
    public double TippingLoad
    {
        get
        {
            var low = 0.0;
            var high = Service;
            for (var i = 0; i < Bisections; i++)
            {
                var middle = (low + high) / 2;
                var (sum, slope) = Sums(middle);
                (low, high) = sum > middle * Timeout * slope ? (middle, high) : (low, middle);
            }

            return low;
        }
    }

    /// <summary>Largest sustainable rate of new requests.</summary>
    public double MaxRequestRate => RequestRate(TippingLoad);

    /// <summary>Returns the probability that an attempt times out at the given load.</summary>
    public double TimeoutShare(double load) => LaneMath.Exp(Math.Min(load - Service, 0) * Timeout);

    /// <summary>Returns the total load if every attempt times out.</summary>
    public double Saturated(double requestRate) => requestRate * (Retries + 1);

    /// <summary>Returns the stable equilibrium load, or null if there is none.</summary>
    public double? Stable(double requestRate) => Root(requestRate, 0, TippingLoad, rising: true);

    /// <summary>
    /// Returns the load above which retries are self-sustaining, or null if there is none below the service rate.
    /// </summary>
    public double? Unstable(double requestRate) => Root(requestRate, TippingLoad, Service, rising: false);

    /// <summary>Returns the rate of new requests that produces the given total load, including retries.</summary>
    public double RequestRate(double load) => load / Sums(load).Sum;

    private double? Root(double requestRate, double low, double high, bool rising)
    {
        if (requestRate > MaxRequestRate || (!rising && requestRate < RequestRate(high)))
        {
            return null;
        }

        for (var i = 0; i < Bisections; i++)
        {
            var middle = (low + high) / 2;
            (low, high) = RequestRate(middle) < requestRate == rising ? (middle, high) : (low, middle);
        }

        return (low + high) / 2;
    }

    private (double Sum, double Slope) Sums(double load)
    {
        var sum = 1.0;
        var slope = 0.0;
        var power = 1.0;
        var p = TimeoutShare(load);
        for (var k = 1; k <= Retries; k++)
        {
            power *= p;
            sum += power;
            slope += k * power;
        }

        return (sum, slope);
    }
}
