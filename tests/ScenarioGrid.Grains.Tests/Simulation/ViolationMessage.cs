using System.Runtime.CompilerServices;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>
/// The message for a violated invariant. Invariants are checked constantly, so the text is formatted only on a
/// violation.
/// </summary>
[InterpolatedStringHandler]
public ref struct ViolationMessage
{
    private DefaultInterpolatedStringHandler _text;

    public ViolationMessage(int literalLength, int formattedCount, bool holds, out bool isViolated)
    {
        isViolated = !holds;
        _text = isViolated ? new DefaultInterpolatedStringHandler(literalLength, formattedCount) : default;
    }

    public void AppendLiteral(string value) => _text.AppendLiteral(value);

    public void AppendFormatted<T>(T value) => _text.AppendFormatted(value);

    public override string ToString() => _text.ToStringAndClear();
}
