namespace ScenarioGrid.Models.Tests.Shocks;

/// <summary>Invariants that every shock must satisfy, for random parameters within their bounds.</summary>
internal static class ShockInvariants
{
    /// <summary>
    /// Checks that severity 0 gives exactly the neutral value, and that every value is finite and reproducible.
    /// </summary>
    public static void Check(string name)
    {
        var kind = BuiltInComponents.Catalog.Shocks[name];
        var neutral = kind.Shock!.StressInput.EndsWith("Multiple", StringComparison.Ordinal) ? 1.0 : 0.0;
        var values = Gen.Double[0, 1].Array[kind.Parameters.Count];
        Gen.Select(values, Gen.Double[0, 2_000_000], Gen.Double[0, 2]).Sample((shares, seconds, severity) =>
        {
            double[] parameterValues = [.. kind.Parameters.Select((p, i) => Value(p, shares[i]))];
            var shock = kind.CreateShock(parameterValues);
            Assert.Equal(neutral, shock.ValueAt(seconds, severity: 0));
            Assert.True(double.IsFinite(shock.ValueAt(seconds, severity)));
            var sameShock = kind.CreateShock(parameterValues);
            Assert.Equal(shock.ValueAt(seconds, severity), sameShock.ValueAt(seconds, severity));
        });
    }

    /// <summary>
    /// Maps a share between 0 and 1 to a parameter value. The cube favours values near the lower bound.
    /// </summary>
    private static double Value(ParameterInfo p, double share) =>
        p.Choices is null ? p.Low + share * share * share * (p.High - p.Low) : Math.Round(share * p.High);
}
