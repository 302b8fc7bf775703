using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>Adds up what was pushed to an inbox; a dial is turned by it, from where shocks have left it.</summary>
internal sealed class InboxSum
{
    private readonly Lane _inbox;
    private readonly Lane[] _pushed;
    private readonly double[]? _shares;
    private readonly bool _isShared;

    /// <param name="inbox">Receives the sum.</param>
    /// <param name="pushed">What is added up.</param>
    /// <param name="shares">Share of each that arrives; null for all of all.</param>
    public InboxSum(Lane inbox, Lane[] pushed, double[]? shares)
    {
        (_inbox, _pushed, _shares) = (inbox, pushed, shares);

        // A lone sender needs no sum: the inbox is its lane.
        _isShared = pushed.Length == 1 && shares is null && inbox.Kind != LaneKind.Dial;
        if (_isShared)
        {
            inbox.Attach(pushed[0]);
        }
    }

    /// <summary>Adds up what the senders pushed last.</summary>
    public void Sum()
    {
        if (_isShared)
        {
            return;
        }

        if (_inbox.Kind == LaneKind.Dial)
        {
            Turn();
            return;
        }

        for (var i = 0; i < _inbox.Vectors * _inbox.Rows; i++)
        {
            var sum = Arrived(0, i);
            for (var sender = 1; sender < _pushed.Length; sender++)
            {
                sum += Arrived(sender, i);
            }

            _inbox[i] = sum;
        }
    }

    private void Turn()
    {
        foreach (var pushed in _pushed)
        {
            for (var i = 0; i < _inbox.Vectors; i++)
            {
                _inbox[i] = _inbox.Initial == 0 ? _inbox[i] + pushed[i] : _inbox[i] * pushed[i];
            }
        }
    }

    private Vec Arrived(int sender, int i) =>
        _shares is null ? _pushed[sender][i] : _pushed[sender][i] * _shares[sender];
}
