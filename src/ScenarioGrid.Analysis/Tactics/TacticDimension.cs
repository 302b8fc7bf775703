using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Tactics;

/// <summary>The values of one tactic in one configuration, mapped to positions from 0 to 1.</summary>
/// <remarks>Each range takes an equal share of the positions. So does each value of a switch or choice.</remarks>
internal sealed class TacticDimension
{
    /// <summary>The significant digits of a value, which keep the command that replays it readable.</summary>
    private const int Digits = 3;

    private readonly TacticRange[] _ranges;
    private readonly bool _isInteger;

    /// <param name="ranges">The ranges of one parameter, at least one.</param>
    /// <param name="written">The value in the campaign file.</param>
    /// <param name="isChoice">True for a switch or choice.</param>
    /// <param name="isInteger">True if values between the ends of a range are rounded to whole numbers.</param>
    public TacticDimension(IEnumerable<TacticRange> ranges, double written, bool isChoice, bool isInteger)
    {
        _ranges = [.. (isChoice ? ranges.SelectMany(Split) : ranges).Distinct().OrderBy(range => range.Low)];
        _isInteger = isInteger;
        Written = isChoice ? GetValue(GetPosition(written)) : written;
    }

    /// <summary>The name of the parameter.</summary>
    public string Name => _ranges[0].Parameter;

    /// <summary>The value in the campaign file. A number may lie outside the ranges, but a choice does not.</summary>
    public double Written { get; }

    /// <summary>True if every range is a single value.</summary>
    public bool IsDiscrete => Array.TrueForAll(_ranges, range => range.Low == range.High);

    /// <summary>True if the attacker has no choice.</summary>
    public bool IsConstant => IsDiscrete && _ranges.Length == 1;

    /// <summary>Returns the value at a position, or the value in the file for null.</summary>
    public double GetValue(double? position) => position is null ? Written : GetValue(position.Value);

    /// <summary>Returns the value at a position. The ends of the ranges are exact.</summary>
    public double GetValue(double position)
    {
        var index = Math.Min((int)(position * _ranges.Length), _ranges.Length - 1);
        var share = position * _ranges.Length - index;
        var range = _ranges[index];
        if (share <= 0 || share >= 1 || range.Low == range.High)
        {
            return share <= 0 ? range.Low : range.High;
        }

        var low = ToScale(range, range.Low);
        var scaled = low + share * (ToScale(range, range.High) - low);
        var exact = range.Scale == TacticScale.Linear ? scaled : LaneMath.Exp(scaled);
        var value = _isInteger ? Math.Round(exact) : QuantityFormat.Rounded(exact, Digits);
        if (range.Scale == TacticScale.LogDistanceFromOne)
        {
            const int DigitsWithoutRoundingError = 12;
            value = QuantityFormat.Rounded(range.Low > 1 ? 1 + value : 1 - value, DigitsWithoutRoundingError);
        }

        return Math.Clamp(value, range.Low, range.High);
    }

    /// <summary>Returns the position of the permitted value that is nearest to a value.</summary>
    public double GetPosition(double value)
    {
        var (index, range) = _ranges.Index()
            .MinBy(entry => Math.Abs(Math.Clamp(value, entry.Item.Low, entry.Item.High) - value));
        var low = ToScale(range, range.Low);
        var width = ToScale(range, range.High) - low;
        var share = width == 0 ? 0.5 : (ToScale(range, Math.Clamp(value, range.Low, range.High)) - low) / width;

        // The upper end of a range has the same position as the lower end of the next one.
        return (index + (index < _ranges.Length - 1 ? Math.Min(share, 1 - 1e-9) : share)) / _ranges.Length;
    }

    /// <summary>Returns the positions one step away on each side, or all positions of a discrete tactic.</summary>
    public IEnumerable<double> GetNeighbours(double position, double step) => IsDiscrete
        ? _ranges.Select((_, index) => (index + 0.5) / _ranges.Length)
        : [Math.Max(0, position - step / _ranges.Length), Math.Min(1, position + step / _ranges.Length)];

    private static IEnumerable<TacticRange> Split(TacticRange range) => Enumerable
        .Range((int)range.Low, (int)(range.High - range.Low) + 1)
        .Select(value => new TacticRange(range.Parameter, value, value));

    private static double ToScale(TacticRange range, double value) => range.Scale switch
    {
        _ when range.Low == range.High => value,
        TacticScale.Logarithmic => LaneMath.Log(value),
        TacticScale.LogDistanceFromOne => LaneMath.Log(Math.Abs(value - 1)),
        _ => value,
    };
}
