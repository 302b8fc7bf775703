using System.Buffers.Binary;

namespace ScenarioGrid.DelaySwitch;

/// <summary>A learning Ethernet switch that delays, drops, duplicates or reorders frames according to rules.</summary>
internal sealed class Switch : IDisposable
{
    private const int MaxQueuedFrames = 100_000;

    private readonly Tap[] _ports;
    private readonly Link[] _links;
    private readonly Dictionary<ulong, int> _portByAddress = [];
    private readonly PriorityQueue<(int Port, byte[] Frame), (long Due, long Order)> _queue = new();
    private readonly object _lock = new();
    private readonly Rule[] _ruleByLink;
    private readonly ManualResetEventSlim _ended = new();
    private long _order;

    /// <summary>Creates a switch with the given ports.</summary>
    public Switch(Tap[] ports, ulong seed)
    {
        _ports = ports;
        _links = [.. Enumerable.Range(0, ports.Length * ports.Length)
            .Select(k => new Link(seed + (0xD1342543DE82EF95 * (ulong)(k + 1))))];
        _ruleByLink = new Rule[_links.Length];
        Set([]);
    }

    /// <summary>Sets the rules for all subsequent frames.</summary>
    public void Set(Rule[] rules)
    {
        lock (_lock)
        {
            for (var k = 0; k < _ruleByLink.Length; k++)
            {
                _ruleByLink[k] = Rule.FindMatch(rules, _ports[k / _ports.Length].Name, _ports[k % _ports.Length].Name);
            }
        }
    }

    /// <summary>Starts one receiving thread per port and one sending thread.</summary>
    public void Start()
    {
        for (var port = 0; port < _ports.Length; port++)
        {
            var from = port;
            new Thread(() => Receive(from)) { IsBackground = true, Name = _ports[port].Name }.Start();
        }

        new Thread(Send) { IsBackground = true, Name = "send" }.Start();
    }

    public void Dispose()
    {
        _ended.Set();
        foreach (var port in _ports)
        {
            port.Dispose();
        }
    }

    private void Receive(int from)
    {
        var buffer = new byte[Tap.MaxFrameBytes];
        while (true)
        {
            var length = _ports[from].Read(buffer);
            if (length < 14)
            {
                // The interface is down while it moves to its namespace.
                if (_ended.Wait(10))
                {
                    return;
                }

                continue;
            }

            lock (_lock)
            {
                Forward(from, buffer.AsSpan(0, length).ToArray());
                Monitor.Pulse(_lock);
            }
        }
    }

    private void Forward(int from, byte[] frame)
    {
        var isMulticast = (frame[0] & 1) == 1;
        _portByAddress[Address(frame.AsSpan(6))] = from;
        if (!isMulticast && _portByAddress.TryGetValue(Address(frame), out var known))
        {
            Enqueue(from, known, frame);
            return;
        }

        for (var to = 0; to < _ports.Length; to++)
        {
            if (to != from)
            {
                Enqueue(from, to, frame);
            }
        }
    }

    private void Enqueue(int from, int to, byte[] frame)
    {
        if (_queue.Count >= MaxQueuedFrames)
        {
            return;
        }

        var link = (from * _ports.Length) + to;
        Span<long> due = stackalloc long[2];
        var copies = _links[link].Decide(_ruleByLink[link], Environment.TickCount64, due);
        for (var k = 0; k < copies; k++)
        {
            _queue.Enqueue((to, frame), (due[k], _order++));
        }
    }

    private void Send()
    {
        lock (_lock)
        {
            while (true)
            {
                if (!_queue.TryPeek(out var next, out var when))
                {
                    Monitor.Wait(_lock);
                    continue;
                }

                var wait = when.Due - Environment.TickCount64;
                if (wait > 0)
                {
                    Monitor.Wait(_lock, (int)Math.Min(wait, 1000));
                    continue;
                }

                _queue.Dequeue();
                _ports[next.Port].Write(next.Frame);
            }
        }
    }

    private static ulong Address(ReadOnlySpan<byte> bytes) =>
        ((ulong)BinaryPrimitives.ReadUInt32BigEndian(bytes) << 16) | BinaryPrimitives.ReadUInt16BigEndian(bytes[4..]);
}
