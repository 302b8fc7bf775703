namespace ScenarioGrid.Kernel.Components;

/// <summary>The way in which a severity s changes the size x of a shock.</summary>
public enum SizeScale
{
    /// <summary>An amount or a duration, which becomes s x.</summary>
    Linear,

    /// <summary>A relative change, which becomes (1 + x)^s - 1.</summary>
    RelativeChange,

    /// <summary>A share that is lost, which becomes 1 - (1 - x)^s.</summary>
    ShareLost,

    /// <summary>A multiple of the normal level, which becomes x^s.</summary>
    Multiple,
}

/// <summary>Declares the words for a shock and the parameter that gives its size.</summary>
/// <remarks>Reports use the words to state the scenario, and the stress map varies the size.</remarks>
/// <param name="text">
/// A clause in the present tense, such as "{target} rises by {size}[ in {fall}]". {size} is the size at the shock's
/// severity, and any other name in braces is a parameter. Text in square brackets is left out if its parameter is 0
/// or none.
/// </param>
[AttributeUsage(AttributeTargets.Class, Inherited = false)]
public sealed class ShockPhraseAttribute(string text) : Attribute
{
    /// <summary>The clause.</summary>
    public string Text { get; } = text;

    /// <summary>The clause for a negative size, which is then written without its sign. It may be null.</summary>
    public string? IfNegative { get; init; }

    /// <summary>The name of the parameter that gives the size, or null if the shock has none.</summary>
    /// <remarks>The size is a duration, or it describes the peak of the stress input. The stress map does not vary a
    /// shock whose simulated peak falls short of it.</remarks>
    public string? Size { get; init; }

    /// <summary>True if an entry of the stress schedule must write a positive size with a plus sign.</summary>
    /// <remarks>A forgotten minus sign then cannot turn a fall into a rise.</remarks>
    public bool RequiresSign { get; init; }

    /// <summary>The effect of the severity on the size.</summary>
    public SizeScale Scale { get; init; }
}
