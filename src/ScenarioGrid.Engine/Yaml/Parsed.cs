using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Engine.Yaml;

/// <summary>The reason why text could not be parsed as a value.</summary>
/// <param name="Code">Stable name of the rule, such as <c>NUMBER_FORMAT</c>.</param>
/// <param name="Message">A description of the error or of the expected input.</param>
/// <param name="Offset">Index of the first invalid character. See <see cref="SpecScalar.ColumnOf"/>.</param>
internal sealed record Fault(string Code, string Message, int Offset = 0);

/// <summary>The result of parsing: either a value or an error.</summary>
/// <typeparam name="T">Type of the value.</typeparam>
internal readonly record struct Parsed<T>
    where T : struct
{
    private Parsed(T value, Fault? error)
    {
        Value = value;
        Error = error;
    }

    /// <summary>The value, or the default of its type if parsing failed.</summary>
    public T Value { get; }

    /// <summary>The error, or null if parsing succeeded.</summary>
    public Fault? Error { get; }

    public static implicit operator Parsed<T>(T value) => new(value, null);

    public static implicit operator Parsed<T>(Fault error) => new(default, error);

    /// <summary>Gets the value, or reports the error at the offending column of the scalar.</summary>
    /// <param name="at">The scalar the text came from.</param>
    /// <param name="problems">The collector of errors.</param>
    /// <param name="value">The value, or the default of its type if the method returns false.</param>
    public bool TryGet(SpecScalar at, DiagnosticBag problems, out T value)
    {
        value = Value;
        if (Error is { } error)
        {
            problems.Add(at.File, at.Line, at.ColumnOf(error.Offset), error.Code, error.Message);
        }

        return Error is null;
    }
}
