import type {
  ControllerDurable,
  ControllerMessage,
  ControllerNote,
  ControllerRequest,
  ControllerResponse,
  ControllerState,
} from '../../../core/controller/index.ts';

/** The state, message, request, response and note types of a controller process. */
export interface ControllerTypes {
  readonly State: ControllerState;
  readonly Durable: ControllerDurable;
  readonly Message: ControllerMessage;
  readonly Request: ControllerRequest;
  readonly Response: ControllerResponse;
  readonly Note: ControllerNote;
}
