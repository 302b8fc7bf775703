using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>
/// The aggregator of the values that other instances push to an inbox. If the inbox is a stress input, the values are
/// applied on top of the shocks.
/// </summary>
internal sealed class InboxSum
{
    private readonly Lane _inbox;
    private readonly Lane[] _pushed;
    private readonly double[]? _shares;
    private readonly bool _aliasesSender;

    /// <param name="inbox">The lane that receives the sum.</param>
    /// <param name="pushed">The senders' lanes.</param>
    /// <param name="shares">
    /// The share of each sender's value that is received, or null if all are received in full.
    /// </param>
    public InboxSum(Lane inbox, Lane[] pushed, double[]? shares)
    {
        _inbox = inbox;
        _pushed = pushed;
        _shares = shares;

        // With a single sender there is nothing to add, so the inbox shares the memory of the sender's lane.
        _aliasesSender = pushed.Length == 1 && shares is null && inbox.Kind != LaneKind.StressInput;
        if (_aliasesSender)
        {
            inbox.Attach(pushed[0]);
        }
    }

    /// <summary>True if the values are applied on top of the shocks, which must happen only once in a tick.</summary>
    public bool IsStressInput => _inbox.Kind == LaneKind.StressInput;

    /// <summary>Writes the sum of the senders' latest values to the inbox.</summary>
    public void Sum()
    {
        if (_aliasesSender)
        {
            return;
        }

        if (IsStressInput)
        {
            ApplyToStressInput();
            return;
        }

        for (var i = 0; i < _inbox.Vectors * _inbox.Rows; i++)
        {
            var sum = GetContribution(0, i);
            for (var sender = 1; sender < _pushed.Length; sender++)
            {
                sum += GetContribution(sender, i);
            }

            _inbox[i] = sum;
        }
    }

    private void ApplyToStressInput()
    {
        foreach (var pushed in _pushed)
        {
            for (var i = 0; i < _inbox.Vectors; i++)
            {
                // A stress input that starts at 0 is an increment. Any other stress input is a multiplier.
                _inbox[i] = _inbox.Initial == 0 ? _inbox[i] + pushed[i] : _inbox[i] * pushed[i];
            }
        }
    }

    private Vec GetContribution(int sender, int i) =>
        _shares is null ? _pushed[sender][i] : _pushed[sender][i] * _shares[sender];
}
