namespace ScenarioGrid.TestPlugin.Formulas;

/// <summary>Interest without compounding.</summary>
public static class SimpleInterest
{
    /// <summary>Returns the interest on one unit of principal.</summary>
    public static double Accrue(double annualRate, double years) => annualRate * years;
}
