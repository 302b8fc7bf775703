namespace ScenarioGrid.Engine.Cases;

/// <summary>The exception that ends a batch with a case for which no worker could return a result.</summary>
/// <param name="task">The name of the case.</param>
/// <param name="error">The reason for the quarantine.</param>
public sealed class QuarantinedCaseException(string task, string error) : Exception($"{task}: {error}")
{
    /// <summary>The reason for the quarantine.</summary>
    public string Error => error;
}
