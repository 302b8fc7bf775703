namespace ScenarioGrid.Engine.Formulas;

/// <summary>An error in a formula, found while its file is read.</summary>
public sealed class FormulaException(string message, int offset, string code = "EXPRESSION") : Exception(message)
{
    /// <summary>Index of the character at which the error starts.</summary>
    public int Offset { get; } = offset;

    /// <summary>The code under which the error is reported.</summary>
    public string Code { get; } = code;
}
